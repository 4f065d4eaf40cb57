# Prints what a health check needs from a member's host: etcd's certificates, command line, environment and
# sockets, the unit's state and recent restarts, free disk space, and missing files. Read-only.
# Arguments:
# - the service, and the paths of its certificate, CA and unit file
# - this action's state directory
# - for how many seconds a restart counts as recent
# - etcd's PID if known, or 0
# - `container` if etcd runs in a container, or ''
# - the lock file that a run of this action holds while it changes the service, or ''
# - the file that exists while a rolling operation has not finished with this member, or ''
# - then etcd flags (`--NAME=VALUE`) to assume if the flags of the running process cannot be read

running_rows() {
. lib/running-rows.sh
}
running_rows "$@"
service=$1 recent=$6 found=$7 container=$8 lock=$9 turn=${10}
shift 10
say() { printf '%s\t%s\t%s\n' "$1" "${2-}" "${3-}"; }
# `detached COMMAND...` runs a command for at most four seconds. A process blocked on a hung disk cannot be
# killed, so wait only for the reader of its output.
detached() { { exec timeout -k 1 4 "$@" </dev/null 2>/dev/null & } | timeout 4 cat; }
now=$(date +%s)
say now "$now"

. lib/each-line.sh
. lib/show-service.sh
shown='' restarts=0 invocation='' last_pid=0 result=success unit_file='' command='' sub_state='' env_files=''
environment=''
case $service in pid:*) ;; *)
  shown=$(detached systemctl show -p "$service_properties,FreezerState,FragmentPath,ExecStart,ExecMainPID,\
InvocationID,WantedBy,RequiredBy,BoundBy,UpheldBy,TriggeredBy,Environment,EnvironmentFiles" -- "$service.service") ;;
esac
# shellcheck disable=SC2329 # each_line calls it
unit_row() {
  line=$1
  case $line in
    # ExecStart and Environment may contain secrets, so print only whether they set force-new-cluster.
    ExecStart=*)
      command=${line#*path=}
      case $line in *-force-new-cluster\ * | *-force-new-cluster=[tT1]*) say forces ExecStart ;; esac
      return 0 ;;
    Environment=*)
      environment=${line#*=}
      case $line in *[=\ ]ETCD_FORCE_NEW_CLUSTER=[tT1]*) say forces Environment ;; esac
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
  say unit "$line"
}
each_line "$shown" unit_row

# etcd exits if both a flag and its variable are set, unless it has a config file (pkg/flags/flag.go).
case ${command%% ; *},$command,$environment in
  *-config-file* | *ETCD_CONFIG_FILE=*) ;;
  */etcd,*\ --*,*ETCD_*)
    flags=$(printf '%s' "$command" | LC_ALL=C tr 'a-z=-' 'A-Z _')
    set -f
    for word in $environment; do
      word=${word#\"}
      case $word in ETCD_*=*) word=${word%%=*} ;; *) continue ;; esac
      case $flags in *" __${word#ETCD_} "*) say shadowed "$word" ;; esac
    done ;;
esac

# shellcheck disable=SC2329 # each_line calls it
check_environment_file() {
  [ -z "$(detached grep -l -E "^ *ETCD_FORCE_NEW_CLUSTER *= *[\"']?[tT1]" -- "$1")" ] || say forces "$1"
}
each_line "$env_files" check_environment_file

. signals/exits.sh
. signals/other-runs.sh

# Prefer the discovered etcd process to the service's main process, which may be a wrapper script or a
# container client.
if [ "$found" -ne 0 ] && [ "$found" -ne "$pid" ]; then
  if [ -n "$container" ] || grep -q -s -F "/$service.service" "/proc/$found/cgroup"; then pid=$found; fi
fi
. signals/process.sh
. signals/paths.sh
# shellcheck disable=SC2016 # the included text is the script of that shell
detached sh -c '
. signals/files.sh
' sh "$pid" "$container" "$data" "${wal:-$data/member/wal}" "$unit_file" "${command%% ; *}" "$@"
exit 0
