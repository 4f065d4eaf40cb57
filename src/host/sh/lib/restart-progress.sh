# Shared code of the `restart` and `reboot` operations. It consumes the first three arguments of the including
# script: the state directory, the service, and the operation.
#
# Before a member is restarted or its host rebooted, a progress file named after the operation is written in
# the state directory. Its lines are:
# - the output of restart_fingerprint, which later shows whether the restart has happened
# - `open`, until the member is done
# - for `reboot`, until the member is done, the output of running_services
#
# In `$ignore_file`, an operator can list services that need not run again after the reboot. That file is
# deleted together with the progress file.

# shellcheck disable=SC2034 # not every script needs these files
state_dir=$1 service=$2 operation=$3 progress_file=$1/$3 ignore_file=$1/$3-without
shift 3
. lib/path-checks.sh
. lib/durable.sh
. lib/state-directory.sh
. lib/property.sh
read -r boot_id </proc/sys/kernel/random/boot_id

# Prints a value that changes exactly when the host reboots or the service restarts, whoever triggers that.
restart_fingerprint() {
  if [ "$operation" = reboot ]; then echo "$boot_id"
  else echo "$boot_id/$(service_property "$service" ExecMainStartTimestampMonotonic)"; fi
}

# Prints the system state. It is `stopping` also while logind inhibitors delay a shutdown.
system_state() {
  case $(timeout 2 busctl --auto-start=no get-property org.freedesktop.login1 /org/freedesktop/login1 \
    org.freedesktop.login1.Manager PreparingForShutdown 2>/dev/null) in
    *true) echo stopping ;;
    *) systemctl is-system-running 2>/dev/null || : ;;
  esac
}

# Prints `UNIT<TAB>KIND` for the other running services. The kind is `boot` if systemd starts the service at
# boot, `manual` if it must be started by hand, and `transient` if its unit disappears at reboot. On-demand
# and static services are omitted.
running_services() (
  set -f
  # shellcheck disable=SC2046 # one word for each unit
  set -- $(systemctl list-units --type=service --state=running --plain --no-legend | cut -d' ' -f1)
  [ $# -gt 0 ] || exit 0
  unit='' file_state='' wanted='' on_demand=''
  { systemctl show -p Id,UnitFileState,Type,TriggeredBy,WantedBy,RequiredBy -- "$@"; echo; } | while IFS= read -r line; do
    case $line in
      Id=*) unit=${line#*=} ;;
      UnitFileState=*) file_state=${line#*=} ;;
      WantedBy=?* | RequiredBy=?*) wanted=yes ;;
      TriggeredBy=?* | Type=dbus) on_demand=yes ;;
      '')
        case $unit in '' | "$service.service" | systemd-* | *getty* | user@* | etcd-deploy-*) file_state=static ;; esac
        case $file_state,$wanted,$on_demand in
          static,* | ,*) ;;
          transient,*) printf '%s\ttransient\n' "$unit" ;;
          enabled,* | *,yes,*) printf '%s\tboot\n' "$unit" ;;
          *,) printf '%s\tmanual\n' "$unit" ;;
        esac
        unit='' file_state='' wanted='' on_demand='' ;;
    esac
  done
)

# `state_after_reboot UNIT KIND` takes a row of running_services, and prints `active`, `activating`, `failed`,
# `inactive`, or `ended` if the unit is not running and that is expected.
state_after_reboot() {
  unit_properties=" $(systemctl show -p LoadState,ActiveState,Job,Result,UnitFileState,ExecMainStartTimestampMonotonic,ConditionResult,ConditionTimestampMonotonic -- "$1" | tr '\n' ' ')"
  has_property() { case $unit_properties in *\ $1\ *) ;; *) false ;; esac; }
  if has_property ActiveState=active || has_property ActiveState=reloading; then echo active
  elif grep -q -s -x -F -e "$1" -e "${1%.service}" -- "$ignore_file"; then echo ended
  elif has_property ActiveState=activating || has_property 'Job=[1-9]*'; then echo activating
  elif has_property LoadState=not-found || has_property LoadState=masked; then echo ended
  elif [ "$2" = boot ] && has_property UnitFileState=disabled; then echo ended
  elif ! has_property Result=success; then echo failed
  # The unit has also ended if it ran and exited successfully, or if its conditions skipped it in this boot.
  elif ! has_property ExecMainStartTimestampMonotonic=0; then echo ended
  elif has_property ConditionResult=no && ! has_property ConditionTimestampMonotonic=0; then echo ended
  else echo inactive; fi
}
