# Finds every etcd on the host, running or not, except the process `$pid` and the unit `$unit`. Only path and
# URL settings are read from config files. A file that a process refers to is read with that process's
# permissions. In data directories, the script only tests which files exist.
#
# Rows, with texts in base64; KEY is a PID, NAME, PATH or ID:
# - `first` CGROUP: PID 1
# - `foreign` PID CGROUP ARGV: a process
# - `dormant` NAME FILE TEXT: a unit with its drop-ins
# - `hidden-unit` FILE: a unit that `$unit` hides
# - `manifest` PATH FLAGS: a static pod
# - `container` ID NAME FLAGS: a stopped container with data
# - `start` KEY VARIABLES FOLDER, `config` KEY PATH LINES, `holds` KEY DIRECTORY: details of any of these
# - `unit-show` PROPERTY
# - `found-data` DIRECTORY PID COMMAND
# - `unsearched` WHAT: the search timed out, so an etcd may be missing from the rows

. lib/unit-files.sh

# The flags that identify an etcd's paths and URLs. No other flags leave the host.
found_flags='name|data-dir|wal-dir|config-file|listen-peer-urls|listen-client-urls|initial-advertise-peer-urls|advertise-client-urls'
# systemd's unit directories; the first match wins (systemd.unit(5)).
found_roots="$units /run/systemd/system /run/systemd/transient /run/systemd/generator /usr/local/lib/systemd/system /usr/lib/systemd/system"
# Search /lib only if it is not the same directory as /usr/lib.
[ /lib/systemd/system -ef /usr/lib/systemd/system ] || found_roots="$found_roots /lib/systemd/system"
found_late() { [ "$1" -ne 124 ] || say unsearched "$2"; } # STATUS WHAT
found_coded() { head -c 16384 | base64 -w0; }
found_vars() { grep -E '^ETCD_(NAME|DATA_DIR|WAL_DIR|CONFIG_FILE|LISTEN_PEER_URLS|LISTEN_CLIENT_URLS|INITIAL_ADVERTISE_PEER_URLS|ADVERTISE_CLIENT_URLS)=' | head -n 64; }
# Prints the prefix that runs a command as a process's user. Files named on its command line are read that
# way, because any user can put any path there.
found_rights() { # PID
  awk -v own="$(id -u)" '/^Uid:/ { uid = $2 } /^Gid:/ { gid = $2 } /^Groups:/ { for (i = 2; i <= NF; i++) more = more "," $i }
    END { if (uid == "") exit 1; if (uid != own) print "setpriv --no-new-privs --reuid=" uid " --regid=" gid " --groups=" gid more " --" }' "/proc/$1/status" ||
    echo false
}
# shellcheck disable=SC2086 # word splitting is intended
found_config() { # KEY PATH [RIGHTS]
  [ -n "$2" ] || return 0
  ${3-} test -f "$2" || { say config "$1" "$2"; return 0; }
  found_lines=$(timeout 5 ${3-} head -c 65536 -- "$2")
  found_late $? 'config files'
  found_lines=$(printf '%s\n' "$found_lines" | grep -E "^[[:space:]{]*[\"']?($found_flags)[\"']?[[:space:]]*:" | head -n 64)
  say config "$1" "$2" "$(printf '%s\n' "$found_lines" | found_coded)"
}
found_member() { # DIRECTORY: succeeds if it has the data of a member
  for found_each in "$1"/member/snap/db "$1"/member/wal/*.wal "$1"/*.wal "$1"/wal/*.wal; do
    [ ! -e "$found_each" ] || return 0
  done
  return 1
}
found_mounted() { # Mounts of containers on stdin: prints those, or their subfolders, that hold data.
  while IFS= read -r found_mount; do
    for found_place in "$found_mount" "$found_mount"/*/member; do
      found_place=${found_place%/member}
      case $found_place in "$data" | "$wal" | *.removed-* | *.moved-* | *.kept-*) continue ;; esac
      ! found_member "$found_place" || printf '%s\n' "$found_place"
    done
  done | head -n 8
}
found_dirs() { # KEY WORKING-DIRECTORY, texts on stdin: the directories that they name and that hold data
  found_said=$(cat)
  { printf '%s\n' "$found_said" | grep -oE "(--?(data|wal)-dir|(DATA|WAL)_DIR|(data|wal)-dir)[\"']?[=:[:space:]]+[\"']?[^[:space:]\"'\\,]+" |
      sed -E "s/^[^=:[:space:]]*[=:[:space:]]+[\"']?//"
    printf '%s\n' "$found_said" | grep -oE "(-v|--volume)[=[:space:]]+[\"']?/[^:[:space:]\"']+:" | sed -E 's,^[^/]*,,; s/:$//' | found_mounted
    for found_each in "${2%/}"/*.etcd; do printf '%s\n' "$found_each"; done
  } | sort -u | head -n 24 | while IFS= read -r found_dir; do
    case $found_dir in /*) ;; *) found_dir=${2%/}/$found_dir ;; esac
    ! found_member "$found_dir" || say holds "$1" "$found_dir"
  done
}
# Succeeds for a process that is named etcd but is not a member, which any user can start. Such a process
# meets all of these conditions: not root, not in a container, no listening port, no etcd data open.
found_namesake() { # PID
  [ "$(stat -c %u -- "/proc/$1")" != 0 ] && [ "/proc/$1/root" -ef / ] && found_open=$(ls -l "/proc/$1/fd") || return 1
  case $found_open in *' -> '*/member/*) return 1 ;; esac
  found_open=$(printf '%s\n' "$found_open" | sed -nE 's/.* -> socket:\[([0-9]+)\]$/\1/p' | tr '\n' '|')
  [ -z "$found_open" ] || ! grep -qE " 0A .* (${found_open%|}) " "/proc/$1/net/tcp" "/proc/$1/net/tcp6"
}
found_last() { sed -nE '/^--?config-file$/{n;p;}; s/^--?config-file=//p' | tail -n 1; }

# Find processes by executable, by name, and by argv[0].
found_named=$(
  # shellcheck disable=SC2012 # one process for all links, and the name of each is a number
  ls -l /proc/[0-9]*/exe | sed -nE 's,^.* /proc/([0-9]+)/exe -> (.*/)?etcd( \(deleted\))?$,\1,p'
  grep -lx etcd /proc/[0-9]*/comm
)
if [ -n "${found_no_processes-}" ]; then found_named='' found_worded=''; else
  found_worded=$(timeout 5 grep -lzxE '(.*/)?etcd' /proc/[0-9]*/cmdline)
  found_late $? processes
fi
found_count=0 found_pids=' ' found_units= found_cgroups=
for found in $found_named $found_worded; do
  found_by=${found##*/} found=${found#/proc/} found=${found%%/*}
  case $found_pids in *" $found "*) continue ;; esac
  [ "$found" != "$pid" ] || continue
  if [ "$found_by" = cmdline ]; then
    case $(head -c 4096 -- "/proc/$found/cmdline" | tr '\0' '\n' | head -n 1) in etcd | */etcd) ;; *) continue ;; esac
  fi
  ! found_namesake "$found" || continue
  found_count=$((found_count + 1)) found_pids="$found_pids$found "
  [ $found_count -le 24 ] || break
  found_cgroup=$(cat "/proc/$found/cgroup") found_cgroups="$found_cgroups$found_cgroup"
  found_argv=$(head -c 131072 -- "/proc/$found/cmdline" | tr '\0' '\n')
  say foreign "$found" "$(printf '%s\n' "$found_cgroup" | base64 -w0)" "$(head -c 16384 -- "/proc/$found/cmdline" | base64 -w0)"
  case ${found_cgroup##*/} in *.service) found_units="$found_units ${found_cgroup##*/}" ;; esac
  found_text=$(tr '\0' '\n' <"/proc/$found/environ" | found_vars)
  found_cwd=
  if [ "/proc/$found/root" -ef / ]; then
    found_cwd=$(readlink -- "/proc/$found/cwd")
    found_path=$(printf '%s\n' "$found_argv" | found_last)
    [ -n "$found_path" ] || found_path=$(printf '%s\n' "$found_text" | sed -n 's/^ETCD_CONFIG_FILE=//p')
    case $found_path in '' | /*) ;; *) found_path=$found_cwd/$found_path ;; esac
    [ -z "$found_path" ] || found_config "$found" "$found_path" "$(found_rights "$found")"
  fi
  say start "$found" "$(printf '%s\n' "$found_text" | found_coded)" "$found_cwd"
done
[ $found_count -eq 0 ] || say first "$(base64 -w0 </proc/1/cgroup)"

# Find units of any name and state that start etcd, directly or through a shell or a container engine.
found_globs=
for found_root in $found_roots; do
  [ ! -d "$found_root" ] || found_globs="$found_globs $found_root/*.service $found_root/*.service.d/*.conf"
  found=$found_root/$service.service
  [ ! -f "$unit" ] || [ ! -f "$found" ] || [ "$found" -ef "$unit" ] || say hidden-unit "$found"
done
found_names=' '
found_unit() { case $found_names in *" $1 "*) ;; *) found_names="$found_names$1 " ;; esac; } # NAME
# shellcheck disable=SC2086 # patterns of files
found_hits=$(timeout 10 grep -lsE "(^|[[:space:]=@:+!|\"'-])(/[^[:space:]]*/)?etcd(:[[:alnum:]_.-]+)?([\"';[:space:]\\]|$)" $found_globs)
found_late $? units
for found in $found_hits; do
  found_name=${found%/*.conf} found_name=${found_name%.d} found_name=${found_name##*/}
  case $found_name in *@.service)
    # Find instances of a template unit by their symlinks (if enabled) or by their own drop-ins.
    for found_want in "$units"/*.wants/"${found_name%.service}"?*.service "$units/${found_name%.service}"?*.service.d; do
      [ -L "$found_want" ] || [ -d "$found_want" ] || continue
      found_want=${found_want%.d}
      found_unit "${found_want##*/}"
    done
    continue ;;
  esac
  found_unit "$found_name"
done
found_count=0 found_files=' '
for found_name in $found_names; do
  found_stem=${found_name%.service}
  case $found_stem in *@*) found_template=${found_stem%%@*}@.service ;; *) found_template=$found_name ;; esac
  found_file=
  for found_root in $found_roots; do
    for found in "$found_root/$found_name" "$found_root/$found_template"; do
      [ -n "$found_file" ] || [ ! -f "$found" ] || found_file=$found
    done
  done
  { [ "$found_file" != "$unit" ] && { [ -n "$found_file" ] || [ "$found_name" != "$service.service" ]; }; } || continue
  if [ -L "$found_file" ]; then
    found_file=$(readlink -f -- "$found_file")
    # Report a unit alias, like Debian's etcd2.service, under the name of the unit that it links to.
    case ${found_file##*/} in *@.service) ;; *.service) found_name=${found_file##*/} found_stem=${found_name%.service} ;; esac
    [ "$found_file" != "$unit" ] || continue
    # Skip a packaged unit if a unit of the same name in /etc, such as ours, overrides it.
    [ ! -f "$units/$found_name" ] || [ "$units/$found_name" -ef "$found_file" ] || continue
  fi
  case $found_name,$found_files in *@*,*) ;; *,*" $found_file "*) continue ;; esac
  found_count=$((found_count + 1)) found_files="$found_files$found_file " found_units="$found_units $found_name"
  [ $found_count -le 24 ] || break
  found_text=$(
    [ -z "$found_file" ] || head -c 16384 -- "$found_file"
    drop_ins "$found_stem" | while IFS= read -r found; do echo; head -c 16384 -- "$found"; done
  )
  # Skip specifier expansion for an escaped unit name: its backslash would be parsed as an escape sequence.
  case $found_stem in *\\*) ;; *) found_text=$(with_specifiers "$found_stem" "$found_text") ;; esac
  say dormant "$found_name" "$found_file" "$(printf '%s\n' "$found_text" | head -c 65536 | base64 -w0)"
  found_given=$(
    printf '%s\n' "$found_text" | sed -nE 's/^[[:space:]]*EnvironmentFile[[:space:]]*=[[:space:]]*-?//p' | while IFS= read -r found; do
      IFS=
      for found in $(environment_path "$found_stem" "$found"); do
        [ ! -f "$found" ] || assignments "$found" 'ETCD_[A-Z_]+' | cut -d : -f 2- | found_vars
      done
    done
  )
  # shellcheck disable=SC2020 # four characters, a line end for each
  found_path=$(printf '%s\n' "$found_text" | tr " \t\"'" '\n\n\n\n' | found_last)
  [ -n "$found_path" ] || found_path=$(printf '%s\n' "$found_text" "$found_given" | grep -oE "ETCD_CONFIG_FILE=[\"']?/[^[:space:]\"']+" | sed "s/^[^/]*//" | tail -n 1)
  found_cwd=$(printf '%s\n' "$found_text" | sed -nE 's/^[[:space:]]*WorkingDirectory[[:space:]]*=[[:space:]]*-?(\/.*)/\1/p' | tail -n 1)
  found_lines=
  found_config "$found_name" "$found_path"
  say start "$found_name" "$(printf '%s\n' "$found_given" | found_coded)" "${found_cwd:-/}"
  printf '%s\n' "$found_text" "$found_given" "$found_lines" | found_dirs "$found_name" "${found_cwd:-/}"
done
# shellcheck disable=SC2086 # names of units
if [ -n "$found_units" ]; then
  found_text=$(timeout 10 systemctl show -p Id,ActiveState,MainPID,UnitFileState -- $found_units)
  found_late $? 'states of units'
  printf '%s\n' "$found_text" | while IFS= read -r line; do say unit-show "$line"; done
fi

# If our own unit is stopped, check its directories too: they may differ from those in the inputs.
[ "$pid" -ne 0 ] || [ ! -f "$unit" ] || found_dirs "$service.service" / <"$unit"

# Find etcd's static pods, where kubeadm, OpenShift and RKE2 keep their manifests. A proxy is no member.
found_in() { printf '%s\n' "$found_text" | grep -qE -e "$1"; } # PATTERN
found_item() { found_in "^[[:space:]]*-[[:space:]]+\"?$1\"?[[:space:]]*\$"; } # PATTERN of an item in a YAML list
for found in /etc/kubernetes/manifests/*.yaml /etc/kubernetes/manifests/*.yml /etc/kubernetes/manifests/*.json \
  /var/lib/rancher/rke2/agent/pod-manifests/etcd*.yaml; do
  [ -f "$found" ] || continue
  found_text=$(head -c 131072 -- "$found")
  found_in '--(listen-peer-urls|initial-advertise-peer-urls)[=[:space:]]' ||
    { found_item '(/[^[:space:]]*/)?etcd' && ! found_item '(gateway|grpc-proxy)'; } || continue
  found_lines=$(printf '%s\n' "$found_text" | grep -oE -e "--($found_flags)=[^[:space:]\"']+" | head -n 64)
  say manifest "$found" "$(printf '%s\n' "$found_lines" | found_coded)"
  printf '%s\n' "$found_lines" | found_dirs "$found" ''
done

# Find stopped etcd containers. Docker and Podman keep their configuration, whose mounts lead to the data on
# the host.
found_docker='' found_files=''
[ ! -f /etc/docker/daemon.json ] ||
  found_docker=$(sed -nE 's/.*"data-root"[[:space:]]*:[[:space:]]*"(\/[^"]+)".*/\1/p' /etc/docker/daemon.json)
found_configs() { # FILES, or patterns that match none: most hosts have no container, and start no process here.
  while [ $# -gt 0 ] && [ ! -f "$1" ]; do shift; done
  [ $# -eq 0 ] || found_files=$(grep -ls etcd "$@" | sort -u | head -n 64)
}
found_configs /var/lib/docker/containers/*/config.v2.json /var/snap/docker/common/var-lib-docker/containers/*/config.v2.json \
  "${found_docker:-/var/lib/docker}"/containers/*/config.v2.json /var/lib/containers/storage/*-containers/*/userdata/config.json
[ -z "$found_files" ] || printf '%s\n' "$found_files" | while IFS= read -r found_file; do
  found_id=${found_file%/userdata/config.json} found_id=${found_id%/config.v2.json} found_id=${found_id##*/}
  case $found_id,$found_cgroups in ,* | *,*"$found_id"*) continue ;; esac
  found_text=$(head -c 262144 -- "$found_file")
  found_held=$(
    printf '%s\n' "$found_text" | grep -oE '"[Ss]ource":[[:space:]]*"/[^"]+"' | sed -E 's/^[^:]*:[[:space:]]*"(.*)"$/\1/' |
      sort -u | found_mounted
  )
  [ -n "$found_held" ] || continue
  found_name=$(printf '%s\n' "$found_text" | grep -oE '"Name":"/[^"]+"' | head -n 1 | sed -E 's/.*"\/(.*)"/\1/')
  # Omit a container's --data-dir and --wal-dir, because paths inside it mean nothing on the host.
  found_lines=$(printf '%s\n' "$found_text" | grep -oE -e "--($found_flags)=[^[:space:]\"']+" | grep -vE '^--(data|wal)-dir=' | head -n 64)
  say container "$found_id" "${found_name:-$found_id}" "$(printf '%s\n' "$found_lines" | found_coded)"
  say start "$found_id" "$(printf '%s\n' "$found_text" | grep -oE '"ETCD_[A-Z_]+=[^"]*"' | tr -d '"' | found_vars | grep -vE '^ETCD_(DATA|WAL)_DIR=' | found_coded)"
  printf '%s\n' "$found_held" | while IFS= read -r found; do say holds "$found_id" "$found"; done
done

# Look for etcd data in the common data directories of distributions, installers and manual setups.
for found in /var/lib/etcd /var/lib/etcd/* /var/lib/etcd-events /var/lib/etcd2 \
  /var/lib/rancher/*/server/db/etcd /var/lib/minikube/etcd /var/snap/etcd/current /var/snap/etcd/common \
  /var/snap/microk8s/common/etcd /var/snap/microk8s/current/etcd /var/lib/k0s/etcd /var/lib/origin/etcd \
  /var/etcd /var/etcd/data /var/lib/docker/volumes/*/_data /var/lib/docker/volumes/*/_data/data \
  /var/lib/containers/storage/volumes/*/_data /var/lib/containers/storage/volumes/*/_data/data \
  /var/lib/nerdctl/*/volumes/*/*/_data /var/lib/nerdctl/*/volumes/*/*/_data/data /opt/etcd/data /data/etcd /srv/etcd /etcd-data \
  /default.etcd /root/default.etcd; do
  # Skip our own data, including old data that earlier runs renamed.
  case $found in "$data" | */member | "$wal" | "$wal"/wal | *.removed-* | *.moved-* | *.kept-*) continue ;; esac
  { [ -d "$found" ] && found_member "$found"; } || continue
  found_pid=0 found_who=
  if found_inode=$(stat -c %i -- "$found/member/snap/db"); then
    while read -r _ found_kind _ _ found_owner found_place _; do
      case $found_kind,$found_place in FLOCK,*:"$found_inode") found_pid=$found_owner ;; esac
    done </proc/locks
    [ "$found_pid" -eq 0 ] || read -r found_who <"/proc/$found_pid/comm" || :
  fi
  say found-data "$found" "$found_pid" "$found_who"
done
