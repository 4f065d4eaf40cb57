# `show_service SERVICE` prints the state of a service as systemd properties, `NAME=VALUE`. For etcd in a
# container, pass `pid:PID` to get equivalent lines.

service_properties="LoadState,ActiveState,SubState,Result,MainPID,NRestarts,UnitFileState,NeedDaemonReload,DropInPaths,\
FragmentPath,InvocationID,ExecMainStartTimestamp,ActiveExitTimestampMonotonic,ConditionResult,ConditionTimestampMonotonic,\
AssertResult,AssertTimestampMonotonic,InactiveEnterTimestamp"
show_service() {
  case $1 in pid:*)
    echo LoadState=loaded
    [ ! -e "/proc/${1#pid:}/exe" ] || printf '%s\n' ActiveState=active SubState=running "MainPID=${1#pid:}"
    return ;;
  esac
  systemctl show -p "$service_properties" -- "$1.service"
}
