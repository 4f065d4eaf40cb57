# Finds the etcds that are configured on a host, and those that a system service or a container engine runs.
# Any user can start a process named etcd, so the files of all other processes are never opened. Read-only.
# Argument: the unit directory.
#
# Prints rows for units, static pods, stopped containers and data directories (facts/etcds.sh). Then prints
# this row for each process, with texts in base64. `host|own` is its network namespace.
# `running` PID UID GID GROUPS service|container host|own CGROUP PROGRAM ARGV VARIABLES WORKING-DIRECTORY
# DATA-DIR CONFIG-PATH CONFIG

unit_dir=$1
print_row() { printf '%s\t%s\t%s\t%s\n' "$1" "${2-}" "${3-}" "${4-}"; }
print_base64_field() { printf '\t'; head -c 65536 | base64 -w0; }
. lib/member-permissions.sh
exec 4>&2 2>/dev/null

# Make facts/etcds.sh exclude no unit or directory, and leave processes to the loop below.
pid=1 unit='' service='' data_dir='' wal_dir='' skip_processes=yes
. facts/etcds.sh
# Print the cgroup of PID 1, which the other cgroups are relative to.
print_row first "$(base64 -w0 </proc/1/cgroup)"

# Read only the unified hierarchy on a cgroup v2 host. It may also list name=systemd for old containers, but
# its systemd does not use that.
hierarchy='^0::|:name=systemd:'
case $(grep -m 1 '/init\.scope$' /proc/1/cgroup) in 0::*) hierarchy='^0::' ;; esac
cgroup_of() { grep -m 1 -E "$hierarchy" "/proc/$1/cgroup" | cut -d : -f 3-; }
init_cgroup=$(cgroup_of 1)
# shellcheck disable=SC2013 # each line is a number
for pid in $(grep -l '^etcd' /proc/[0-9]*/comm | cut -d / -f 3); do
  cgroup=$(cgroup_of "$pid") container='' kind=service network=own
  cgroup=${cgroup#"${init_cgroup%/init.scope}"}
  # Accept only processes in cgroups that root must have created. Below user.slice, users can choose any name.
  case $cgroup in
    /user.slice/*) continue ;;
    /kubepods* | /kubelet.slice/* | /docker/* | /libpod_parent/* | /machine.slice/libpod-* | \
      /system.slice/docker-*.scope | /system.slice/nerdctl-*.scope)
      container=yes kind=container ;;
    *.service)
      [ "/proc/$pid/root" -ef / ] || continue
      main_pid_row=$(systemctl show -p MainPID -- "${cgroup##*/}" 2>&4) || exit
      [ "$main_pid_row" = "MainPID=$pid" ] || continue ;;
    *) continue ;;
  esac
  [ ! "/proc/$pid/ns/net" -ef /proc/1/ns/net ] || network=host
  # Skip a pod with its own network namespace: it is an application workload, whatever address it advertises.
  case $network,$cgroup in own,/kube*) continue ;; esac
  # Find the data directory from the open database, or else from the open WAL: a member keeps running if its
  # database is deleted or moved away.
  # shellcheck disable=SC2012,SC2016 # one process for all links, and `$` is sed's last line
  open_data_dir=$(ls -l "/proc/$pid/fd" | sed -n -e 's,^[^/]* -> \(/.*\)/member/snap/db[^/]*$,\1,p' \
    -e '\,/member/wal/[^/]*\.wal,h' -e '${g;s,^[^/]* -> \(/.*\)/member/wal/[^/]*$,\1,p;}' | head -n 1)
  # Skip a process without a data directory, such as an etcd proxy or etcdctl.
  [ -n "$open_data_dir" ] || continue
  ids=$(awk '/^[UG]id:/ { printf "%s ", $2 } /^Groups:/ { for (i = 2; i <= NF; i++) printf "%s%s", $i, (i < NF ? "," : "") }' "/proc/$pid/status")
  uid=${ids%% *} gid=${ids#* } gid=${gid%% *} groups=${ids##* }
  process_cwd=$(readlink -- "/proc/$pid/cwd")
  variables=$(tr '\0' '\n' <"/proc/$pid/environ" | grep -E '^ETCD_(NAME|LOG_OUTPUTS|QUOTA_BACKEND_BYTES|[A-Z_]*_(FILE|URLS))=')
  config=$(tr '\0' '\n' <"/proc/$pid/cmdline" | config_file_argument)
  [ -n "$config" ] || config=$(printf '%s\n' "$variables" | sed -n 's/^ETCD_CONFIG_FILE=//p')
  case $config in '' | /*) ;; *) config=$process_cwd/$config ;; esac
  printf 'running\t%s\t%s\t%s\t%s\t%s\t%s' "$pid" "$uid" "$gid" "$groups" $kind $network
  print_base64_field <"/proc/$pid/cgroup"
  readlink -n -- "/proc/$pid/exe" | print_base64_field
  print_base64_field <"/proc/$pid/cmdline"
  for text in "$variables" "$process_cwd" "$open_data_dir" "$config"; do printf %s "$text" | print_base64_field; done
  { [ -z "$config" ] || read_as_member "$config"; } | print_base64_field
  echo
done
exit 0
