# Prints what a health check needs from a member's host: etcd's certificates, command line, environment and
# sockets, the unit's state and recent restarts, free disk space, and missing files. Read-only.
# Arguments:
# - the service (or `pid:PID` for an etcd without a unit), and the paths of its certificate, CA and unit file
# - the parent of the services' state directories
# - for how many seconds a restart counts as recent
# - etcd's PID if known, or 0
# - `container` if etcd runs in a container, or ''
# - the lock file that a run of etcd-deploy holds while it changes the service, or ''
# - the file that exists while a rolling operation has not finished with this member, or ''
# - then etcd flags (`--NAME=VALUE`) to assume if the flags of the running process cannot be read
#
# Rows are tab-separated. This file prints `now SECONDS`, `unit PROPERTY=VALUE`, `shadowed VARIABLE`,
# `log-outputs VALUE`, `unmounted MOUNT-POINT`, and `forces SOURCE` where force-new-cluster is set. The files
# in signals/ print the rest, and read the variables that are set here. Each line `. PATH` is replaced with
# that file's text at build time, even inside quotes.

# Prints the certificates, command line, environment and sockets, and sets `$pid` to the main process or 0.
report_running_member() {
. lib/running-rows.sh
}
report_running_member "$@"
service=$1 recent_seconds=$6 discovered_pid=$7 container=$8 lock_file=$9 turn_file=${10}
shift 10
print_row() { printf '%s\t%s\t%s\n' "$1" "${2-}" "${3-}"; }
# Runs a command for at most four seconds. A process that is blocked on a hung disk cannot be killed, so the
# command runs in the background, and only the reader of its output is awaited.
run_with_timeout() { { exec timeout -k 1 4 "$@" </dev/null 2>/dev/null & } | timeout 4 cat; }
now=$(date +%s)
print_row now "$now"

. lib/each-line.sh
. lib/show-service.sh
properties='' restarts=0 invocation='' last_pid=0 result=success unit_file='' exec_start='' sub_state='' env_files=''
environment=''
case $service in pid:*) ;; *)
  properties=$(run_with_timeout systemctl show -p "$service_properties,FreezerState,FragmentPath,ExecStart,ExecMainPID,\
InvocationID,WantedBy,RequiredBy,BoundBy,UpheldBy,TriggeredBy,Environment,EnvironmentFiles" -- "$service.service") ;;
esac
# shellcheck disable=SC2329 # each_line calls it
parse_unit_property() {
  line=$1
  case $line in
    # ExecStart and Environment may contain secrets, so print only whether they set force-new-cluster.
    ExecStart=*)
      exec_start=${line#*path=}
      case $line in *-force-new-cluster\ * | *-force-new-cluster=[tT1]*) print_row forces ExecStart ;; esac
      return 0 ;;
    Environment=*)
      environment=${line#*=}
      case $line in *[=\ ]ETCD_FORCE_NEW_CLUSTER=[tT1]*) print_row forces Environment ;; esac
      return 0 ;;
    EnvironmentFile*=/*) line=${line#*=}; env_files="$env_files${line% (ignore_errors=*}
"; return 0 ;;
    SubState=*) sub_state=${line#*=} ;;
    NRestarts=[0-9]*) restarts=${line#*=} ;;
    InvocationID=*) invocation=${line#*=} ;;
    ExecMainPID=*) last_pid=${line#*=} ;;
    Result=*) result=${line#*=} ;;
    FragmentPath=*) unit_file=${line#*=} ;;
  esac
  print_row unit "$line"
}
each_line "$properties" parse_unit_property

# Report a variable as `shadowed` if its flag is set too. etcd then exits, unless it has a config file
# (pkg/flags/flag.go).
case ${exec_start%% ; *},$exec_start,$environment in
  *-config-file* | *ETCD_CONFIG_FILE=*) ;;
  */etcd,*\ --*,*ETCD_*)
    flags=$(printf '%s' "$exec_start" | LC_ALL=C tr 'a-z=-' 'A-Z _')
    set -f
    for variable in $environment; do
      variable=${variable#\"}
      case $variable in ETCD_*=*) variable=${variable%%=*} ;; *) continue ;; esac
      case $flags in *" __${variable#ETCD_} "*) print_row shadowed "$variable" ;; esac
    done ;;
esac

# shellcheck disable=SC2329 # each_line calls it
check_environment_file() {
  [ -z "$(run_with_timeout grep -l -E "^ *ETCD_FORCE_NEW_CLUSTER *= *[\"']?[tT1]" -- "$1")" ] || print_row forces "$1"
}
each_line "$env_files" check_environment_file

. signals/exits.sh
. signals/other-runs.sh

# Prefer the discovered etcd process: the service's main process may be a wrapper or a container client.
if [ "$discovered_pid" -ne 0 ] && [ "$discovered_pid" -ne "$pid" ]; then
  if [ -n "$container" ] || grep -q -s -F "/$service.service" "/proc/$discovered_pid/cgroup"; then pid=$discovered_pid; fi
fi
. signals/process.sh
. signals/next-start.sh
# This sets `$data_dir` and `$wal_dir`, and replaces "$@" with the TLS and config files that must exist.
. signals/paths.sh
print_row log-outputs "$log_outputs"
. lib/unmounted.sh
[ -n "$container" ] || print_unmounted 'unmounted	' "$data_dir" "$wal_dir"
. signals/ca-files.sh
. signals/drop-in.sh
# shellcheck disable=SC2016 # the included text is the script of that shell
run_with_timeout sh -c '
. signals/files.sh
' sh "$pid" "$container" "$data_dir" "${wal_dir:-$data_dir/member/wal}" "$unit_file" "${exec_start%% ; *}" "$@"
exit 0
