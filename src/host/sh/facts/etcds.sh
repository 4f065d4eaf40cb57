# Finds every etcd on the host, running or not, except the process `$pid` and the unit `$unit`. Only path and
# URL settings are read from config files. A file that a process refers to is read with that process's
# permissions. In data directories, the script only tests which files exist.
#
# Rows, with texts in base64. KEY is the PID, NAME, PATH or ID of the row that it adds details to.
# - `foreign` PID CGROUP ARGV: an etcd process. `first` CGROUP is the cgroup of PID 1, for comparison.
# - `dormant` NAME FILE TEXT: a unit that starts etcd, with its drop-ins
# - `unit-show` PROPERTY: a line of `systemctl show` for those units
# - `hidden-unit` FILE: a unit file that `$unit` overrides
# - `manifest` PATH FLAGS: a static pod
# - `container` ID NAME FLAGS: a stopped container with data
# - `start` KEY VARIABLES WORKING-DIRECTORY, `config` KEY PATH LINES, `holds` KEY DATA-DIRECTORY: details
# - `found-data` DIRECTORY PID COMMAND: data in a common location, and the process that has locked it
# - `unsearched` WHAT: the search timed out, so an etcd may be missing from the rows

. lib/unit-files.sh

# The flags that identify an etcd's paths and URLs. No other flags leave the host.
identifying_flags='name|data-dir|wal-dir|config-file|listen-peer-urls|listen-client-urls|initial-advertise-peer-urls|advertise-client-urls'
# systemd's unit directories; the first match wins (systemd.unit(5)).
unit_search_path="$unit_dir /run/systemd/system /run/systemd/transient /run/systemd/generator /usr/local/lib/systemd/system /usr/lib/systemd/system"
# Search /lib only if it is not the same directory as /usr/lib.
[ /lib/systemd/system -ef /usr/lib/systemd/system ] || unit_search_path="$unit_search_path /lib/systemd/system"
report_if_timed_out() { [ "$1" -ne 124 ] || print_row unsearched "$2"; } # STATUS WHAT
encode_stdin() { head -c 16384 | base64 -w0; }
identifying_variables() { grep -E '^ETCD_(NAME|DATA_DIR|WAL_DIR|CONFIG_FILE|LOG_OUTPUTS|LISTEN_PEER_URLS|LISTEN_CLIENT_URLS|INITIAL_ADVERTISE_PEER_URLS|ADVERTISE_CLIENT_URLS)=' | head -n 64; }
# Prints the prefix that runs a command as a process's user. Files named on its command line are read that
# way, because any user can put any path there.
run_as_prefix_of() { # PID
  awk -v own="$(id -u)" '/^Uid:/ { uid = $2 } /^Gid:/ { gid = $2 } /^Groups:/ { for (i = 2; i <= NF; i++) more = more "," $i }
    END { if (uid == "") exit 1; if (uid != own) print "setpriv --no-new-privs --reuid=" uid " --regid=" gid " --groups=" gid more " --" }' "/proc/$1/status" ||
    echo false
}
# shellcheck disable=SC2086 # word splitting is intended
report_config_file() { # KEY PATH [RUN-AS-PREFIX]
  [ -n "$2" ] || return 0
  ${3-} test -f "$2" || { print_row config "$1" "$2"; return 0; }
  config_lines=$(timeout 5 ${3-} head -c 65536 -- "$2")
  report_if_timed_out $? 'config files'
  # Take log-outputs only if its list ends on the same line, because a part of a list is not valid YAML.
  config_lines=$(printf '%s\n' "$config_lines" |
    grep -E -e "^[[:space:]{]*[\"']?($identifying_flags)[\"']?[[:space:]]*:" -e '^log-outputs: *\[.*\]' | head -n 64)
  print_row config "$1" "$2" "$(printf '%s\n' "$config_lines" | encode_stdin)"
}
has_member_data() { # DIRECTORY
  for member_file in "$1"/member/snap/db "$1"/member/wal/*.wal "$1"/*.wal "$1"/wal/*.wal; do
    [ ! -e "$member_file" ] || return 0
  done
  return 1
}
mounts_with_data() { # Reads host paths of container mounts, and prints those or their subdirectories that hold data.
  while IFS= read -r mount_source; do
    for candidate in "$mount_source" "$mount_source"/*/member; do
      candidate=${candidate%/member}
      case $candidate in "$data_dir" | "$wal_dir" | *.removed-* | *.moved-* | *.kept-*) continue ;; esac
      ! has_member_data "$candidate" || printf '%s\n' "$candidate"
    done
  done | head -n 8
}
report_data_dirs() { # KEY WORKING-DIRECTORY: prints `holds` for each directory with data in the settings on stdin
  settings_text=$(cat)
  { printf '%s\n' "$settings_text" | grep -oE "(--?(data|wal)-dir|(DATA|WAL)_DIR|(data|wal)-dir)[\"']?[=:[:space:]]+[\"']?[^[:space:]\"'\\,]+" |
      sed -E "s/^[^=:[:space:]]*[=:[:space:]]+[\"']?//"
    printf '%s\n' "$settings_text" | grep -oE "(-v|--volume)[=[:space:]]+[\"']?/[^:[:space:]\"']+:" |
      sed -E 's,^[^/]*,,; s/:$//' | mounts_with_data
    for default_dir in "${2%/}"/*.etcd; do printf '%s\n' "$default_dir"; done
  } | sort -u | head -n 24 | while IFS= read -r named_dir; do
    case $named_dir in /*) ;; *) named_dir=${2%/}/$named_dir ;; esac
    ! has_member_data "$named_dir" || print_row holds "$1" "$named_dir"
  done
}
# Succeeds for a process that is named etcd but is not a member, which any user can start. Such a process
# meets all of these conditions: not root, not in a container, no listening port, no etcd data open.
is_only_named_etcd() { # PID
  [ "$(stat -c %u -- "/proc/$1")" != 0 ] && [ "/proc/$1/root" -ef / ] && open_files=$(ls -l "/proc/$1/fd") || return 1
  case $open_files in *' -> '*/member/*) return 1 ;; esac
  open_files=$(printf '%s\n' "$open_files" | sed -nE 's/.* -> socket:\[([0-9]+)\]$/\1/p' | tr '\n' '|')
  [ -z "$open_files" ] || ! grep -qE " 0A .* (${open_files%|}) " "/proc/$1/net/tcp" "/proc/$1/net/tcp6"
}
config_file_argument() { sed -nE '/^--?config-file$/{n;p;}; s/^--?config-file=//p' | tail -n 1; }

# Find processes by executable, by name, and by argv[0].
pids_by_name=$(
  # shellcheck disable=SC2012 # one process reads all links, whose paths have only safe characters
  ls -l /proc/[0-9]*/exe | sed -nE 's,^.* /proc/([0-9]+)/exe -> (.*/)?etcd( \(deleted\))?$,\1,p'
  grep -lx etcd /proc/[0-9]*/comm
)
if [ -n "${skip_processes-}" ]; then pids_by_name='' pids_by_argv=''; else
  pids_by_argv=$(timeout 5 grep -lzxE '(.*/)?etcd' /proc/[0-9]*/cmdline)
  report_if_timed_out $? processes
fi
etcd_count=0 seen_pids=' ' etcd_units= running_cgroups=
for other_pid in $pids_by_name $pids_by_argv; do
  matched_file=${other_pid##*/} other_pid=${other_pid#/proc/} other_pid=${other_pid%%/*}
  case $seen_pids in *" $other_pid "*) continue ;; esac
  [ "$other_pid" != "$pid" ] || continue
  if [ "$matched_file" = cmdline ]; then
    case $(head -c 4096 -- "/proc/$other_pid/cmdline" | tr '\0' '\n' | head -n 1) in etcd | */etcd) ;; *) continue ;; esac
  fi
  ! is_only_named_etcd "$other_pid" || continue
  etcd_count=$((etcd_count + 1)) seen_pids="$seen_pids$other_pid "
  [ $etcd_count -le 24 ] || break
  process_cgroup=$(cat "/proc/$other_pid/cgroup") running_cgroups="$running_cgroups$process_cgroup"
  process_argv=$(head -c 131072 -- "/proc/$other_pid/cmdline" | tr '\0' '\n')
  print_row foreign "$other_pid" "$(printf '%s\n' "$process_cgroup" | base64 -w0)" "$(head -c 16384 -- "/proc/$other_pid/cmdline" | base64 -w0)"
  case ${process_cgroup##*/} in *.service) etcd_units="$etcd_units ${process_cgroup##*/}" ;; esac
  process_variables=$(tr '\0' '\n' <"/proc/$other_pid/environ" | identifying_variables)
  working_dir=
  if [ "/proc/$other_pid/root" -ef / ]; then
    working_dir=$(readlink -- "/proc/$other_pid/cwd")
    config_path=$(printf '%s\n' "$process_argv" | config_file_argument)
    [ -n "$config_path" ] || config_path=$(printf '%s\n' "$process_variables" | sed -n 's/^ETCD_CONFIG_FILE=//p')
    case $config_path in '' | /*) ;; *) config_path=$working_dir/$config_path ;; esac
    [ -z "$config_path" ] || report_config_file "$other_pid" "$config_path" "$(run_as_prefix_of "$other_pid")"
  fi
  print_row start "$other_pid" "$(printf '%s\n' "$process_variables" | encode_stdin)" "$working_dir"
done
[ $etcd_count -eq 0 ] || print_row first "$(base64 -w0 </proc/1/cgroup)"

# Find units of any name and state that start etcd, directly or through a shell or a container engine.
unit_globs=
for search_dir in $unit_search_path; do
  [ ! -d "$search_dir" ] || unit_globs="$unit_globs $search_dir/*.service $search_dir/*.service.d/*.conf"
  same_name_unit=$search_dir/$service.service
  [ ! -f "$unit" ] || [ ! -f "$same_name_unit" ] || [ "$same_name_unit" -ef "$unit" ] || print_row hidden-unit "$same_name_unit"
done
unit_names=' '
add_unit_name() { case $unit_names in *" $1 "*) ;; *) unit_names="$unit_names$1 " ;; esac; } # NAME
# shellcheck disable=SC2086 # patterns of files
matching_files=$(timeout 10 grep -lsE "(^|[[:space:]=@:+!|\"'-])(/[^[:space:]]*/)?etcd(:[[:alnum:]_.-]+)?([\"';[:space:]\\]|$)" $unit_globs)
report_if_timed_out $? units
for matching_file in $matching_files; do
  unit_name=${matching_file%/*.conf} unit_name=${unit_name%.d} unit_name=${unit_name##*/}
  case $unit_name in *@.service)
    # Find instances of a template unit by their symlinks (if enabled) or by their own drop-ins.
    for instance in "$unit_dir"/*.wants/"${unit_name%.service}"?*.service "$unit_dir/${unit_name%.service}"?*.service.d; do
      [ -L "$instance" ] || [ -d "$instance" ] || continue
      instance=${instance%.d}
      add_unit_name "${instance##*/}"
    done
    continue ;;
  esac
  add_unit_name "$unit_name"
done
etcd_count=0 seen_unit_files=' '
for unit_name in $unit_names; do
  service_name=${unit_name%.service}
  case $service_name in *@*) template_name=${service_name%%@*}@.service ;; *) template_name=$unit_name ;; esac
  unit_path=
  for search_dir in $unit_search_path; do
    for candidate_file in "$search_dir/$unit_name" "$search_dir/$template_name"; do
      [ -n "$unit_path" ] || [ ! -f "$candidate_file" ] || unit_path=$candidate_file
    done
  done
  { [ "$unit_path" != "$unit" ] && { [ -n "$unit_path" ] || [ "$unit_name" != "$service.service" ]; }; } || continue
  if [ -L "$unit_path" ]; then
    unit_path=$(readlink -f -- "$unit_path")
    # Report a unit alias, like Debian's etcd2.service, under the name of the unit that it links to.
    case ${unit_path##*/} in *@.service) ;; *.service) unit_name=${unit_path##*/} service_name=${unit_name%.service} ;; esac
    [ "$unit_path" != "$unit" ] || continue
    # Skip a packaged unit if a unit of the same name in /etc overrides it.
    [ ! -f "$unit_dir/$unit_name" ] || [ "$unit_dir/$unit_name" -ef "$unit_path" ] || continue
  fi
  case $unit_name,$seen_unit_files in *@*,*) ;; *,*" $unit_path "*) continue ;; esac
  etcd_count=$((etcd_count + 1)) seen_unit_files="$seen_unit_files$unit_path " etcd_units="$etcd_units $unit_name"
  [ $etcd_count -le 24 ] || break
  unit_text=$(
    [ -z "$unit_path" ] || head -c 16384 -- "$unit_path"
    drop_ins "$service_name" | while IFS= read -r candidate_file; do echo; head -c 16384 -- "$candidate_file"; done
  )
  # Skip specifier expansion for an escaped unit name: its backslash would be parsed as an escape sequence.
  case $service_name in *\\*) ;; *) unit_text=$(expand_specifiers "$service_name" "$unit_text") ;; esac
  print_row dormant "$unit_name" "$unit_path" "$(printf '%s\n' "$unit_text" | head -c 65536 | base64 -w0)"
  unit_variables=$(
    printf '%s\n' "$unit_text" | sed -nE 's/^[[:space:]]*EnvironmentFile[[:space:]]*=[[:space:]]*-?//p' |
      while IFS= read -r candidate_file; do
      IFS=
      for candidate_file in $(environment_path "$service_name" "$candidate_file"); do
        [ ! -f "$candidate_file" ] || environment_assignments "$candidate_file" 'ETCD_[A-Z_]+' | cut -d : -f 2- | identifying_variables
      done
    done
  )
  # shellcheck disable=SC2020 # each of the four characters becomes a newline
  config_path=$(printf '%s\n' "$unit_text" | tr " \t\"'" '\n\n\n\n' | config_file_argument)
  [ -n "$config_path" ] || config_path=$(printf '%s\n' "$unit_text" "$unit_variables" |
    grep -oE "ETCD_CONFIG_FILE=[\"']?/[^[:space:]\"']+" | sed "s/^[^/]*//" | tail -n 1)
  working_dir=$(printf '%s\n' "$unit_text" | sed -nE 's/^[[:space:]]*WorkingDirectory[[:space:]]*=[[:space:]]*-?(\/.*)/\1/p' | tail -n 1)
  config_lines=
  report_config_file "$unit_name" "$config_path"
  print_row start "$unit_name" "$(printf '%s\n' "$unit_variables" | encode_stdin)" "${working_dir:-/}"
  printf '%s\n' "$unit_text" "$unit_variables" "$config_lines" | report_data_dirs "$unit_name" "${working_dir:-/}"
done
# shellcheck disable=SC2086 # names of units
if [ -n "$etcd_units" ]; then
  unit_states=$(timeout 10 systemctl show -p Id,ActiveState,MainPID,UnitFileState -- $etcd_units)
  report_if_timed_out $? 'states of units'
  printf '%s\n' "$unit_states" | while IFS= read -r line; do print_row unit-show "$line"; done
fi

# If the member's own unit is stopped, check its directories too: they may differ from those in the inputs.
[ "$pid" -ne 0 ] || [ ! -f "$unit" ] || report_data_dirs "$service.service" / <"$unit"

# Find etcd's static pods, where kubeadm, OpenShift and RKE2 keep their manifests. Skip proxies.
manifest_matches() { printf '%s\n' "$manifest_text" | grep -qE -e "$1"; } # PATTERN
manifest_has_item() { manifest_matches "^[[:space:]]*-[[:space:]]+\"?$1\"?[[:space:]]*\$"; } # PATTERN of an item in a YAML list
for manifest in /etc/kubernetes/manifests/*.yaml /etc/kubernetes/manifests/*.yml /etc/kubernetes/manifests/*.json \
  /var/lib/rancher/rke2/agent/pod-manifests/etcd*.yaml; do
  [ -f "$manifest" ] || continue
  manifest_text=$(head -c 131072 -- "$manifest")
  manifest_matches '--(listen-peer-urls|initial-advertise-peer-urls)[=[:space:]]' ||
    { manifest_has_item '(/[^[:space:]]*/)?etcd' && ! manifest_has_item '(gateway|grpc-proxy)'; } || continue
  flag_lines=$(printf '%s\n' "$manifest_text" | grep -oE -e "--($identifying_flags)=[^[:space:]\"']+" | head -n 64)
  print_row manifest "$manifest" "$(printf '%s\n' "$flag_lines" | encode_stdin)"
  printf '%s\n' "$flag_lines" | report_data_dirs "$manifest" ''
done

# Find stopped etcd containers. Docker and Podman keep their configuration, whose mounts lead to the data.
docker_root='' container_configs=''
[ ! -f /etc/docker/daemon.json ] ||
  docker_root=$(sed -nE 's/.*"data-root"[[:space:]]*:[[:space:]]*"(\/[^"]+)".*/\1/p' /etc/docker/daemon.json)
find_container_configs() { # FILE...: starts no process if none exists, as on most hosts
  while [ $# -gt 0 ] && [ ! -f "$1" ]; do shift; done
  [ $# -eq 0 ] || container_configs=$(grep -ls etcd "$@" | sort -u | head -n 64)
}
find_container_configs /var/lib/docker/containers/*/config.v2.json /var/snap/docker/common/var-lib-docker/containers/*/config.v2.json \
  "${docker_root:-/var/lib/docker}"/containers/*/config.v2.json /var/lib/containers/storage/*-containers/*/userdata/config.json
[ -z "$container_configs" ] || printf '%s\n' "$container_configs" | while IFS= read -r container_config; do
  container_id=${container_config%/userdata/config.json} container_id=${container_id%/config.v2.json} container_id=${container_id##*/}
  case $container_id,$running_cgroups in ,* | *,*"$container_id"*) continue ;; esac
  container_json=$(head -c 262144 -- "$container_config")
  data_mounts=$(
    printf '%s\n' "$container_json" | grep -oE '"[Ss]ource":[[:space:]]*"/[^"]+"' | sed -E 's/^[^:]*:[[:space:]]*"(.*)"$/\1/' |
      sort -u | mounts_with_data
  )
  [ -n "$data_mounts" ] || continue
  container_name=$(printf '%s\n' "$container_json" | grep -oE '"Name":"/[^"]+"' | head -n 1 | sed -E 's/.*"\/(.*)"/\1/')
  # Omit a container's --data-dir and --wal-dir, because paths inside it mean nothing on the host.
  flag_lines=$(printf '%s\n' "$container_json" | grep -oE -e "--($identifying_flags)=[^[:space:]\"']+" |
    grep -vE '^--(data|wal)-dir=' | head -n 64)
  print_row container "$container_id" "${container_name:-$container_id}" "$(printf '%s\n' "$flag_lines" | encode_stdin)"
  print_row start "$container_id" "$(printf '%s\n' "$container_json" | grep -oE '"ETCD_[A-Z_]+=[^"]*"' | tr -d '"' | identifying_variables | grep -vE '^ETCD_(DATA|WAL)_DIR=' | encode_stdin)"
  printf '%s\n' "$data_mounts" | while IFS= read -r data_mount; do print_row holds "$container_id" "$data_mount"; done
done

# Look for etcd data in the common data directories of distributions, installers and manual setups.
for common_dir in /var/lib/etcd /var/lib/etcd/* /var/lib/etcd-events /var/lib/etcd2 \
  /var/lib/rancher/*/server/db/etcd /var/lib/minikube/etcd /var/snap/etcd/current /var/snap/etcd/common \
  /var/snap/microk8s/common/etcd /var/snap/microk8s/current/etcd /var/lib/k0s/etcd /var/lib/origin/etcd \
  /var/etcd /var/etcd/data /var/lib/docker/volumes/*/_data /var/lib/docker/volumes/*/_data/data \
  /var/lib/containers/storage/volumes/*/_data /var/lib/containers/storage/volumes/*/_data/data \
  /var/lib/nerdctl/*/volumes/*/*/_data /var/lib/nerdctl/*/volumes/*/*/_data/data /opt/etcd/data /data/etcd /srv/etcd /etcd-data \
  /default.etcd /root/default.etcd; do
  # Skip the member's own data, including old data that earlier runs renamed.
  case $common_dir in "$data_dir" | */member | "$wal_dir" | "$wal_dir"/wal | *.removed-* | *.moved-* | *.kept-*) continue ;; esac
  { [ -d "$common_dir" ] && has_member_data "$common_dir"; } || continue
  lock_pid=0 lock_command=
  if database_inode=$(stat -c %i -- "$common_dir/member/snap/db"); then
    while read -r _ lock_type _ _ lock_owner locked_file _; do
      case $lock_type,$locked_file in FLOCK,*:"$database_inode") lock_pid=$lock_owner ;; esac
    done </proc/locks
    [ "$lock_pid" -eq 0 ] || read -r lock_command <"/proc/$lock_pid/comm" || :
  fi
  print_row found-data "$common_dir" "$lock_pid" "$lock_command"
done
