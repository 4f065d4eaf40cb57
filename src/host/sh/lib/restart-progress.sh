# Shared code of the scripts for the `restart` and `reboot` operations. It consumes their first three
# arguments: the state directory, the service, and the operation.
#
# Before a member is restarted or its host rebooted, a progress file (`$note`) named after the operation is
# written in the state directory. Its lines are:
# - the boot ID and, for `restart`, the service's start time. Comparing them with the current values shows
#   whether the restart has happened.
# - `open`, until the member is done
# - for `reboot`, until the member is done, the host's other running services, one on each line
#
# An operator can list services that need not run again after the reboot in the file `$unwanted`, which is
# deleted together with the progress file.

# shellcheck disable=SC2034 # not every script needs the note
state=$1 service=$2 operation=$3 note=$1/$3 unwanted=$1/$3-without
shift 3
. lib/path-checks.sh
. lib/durable.sh
. lib/state-directory.sh
. lib/property.sh
read -r boot_id </proc/sys/kernel/random/boot_id

# Prints a value that changes exactly when the host reboots or the service restarts, whoever triggers that.
mark() {
  if [ "$operation" = reboot ]; then echo "$boot_id"
  else echo "$boot_id/$(property "$service" ExecMainStartTimestampMonotonic)"; fi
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
  unit='' file='' wanted='' on_demand=''
  { systemctl show -p Id,UnitFileState,Type,TriggeredBy,WantedBy,RequiredBy -- "$@"; echo; } | while IFS= read -r line; do
    case $line in
      Id=*) unit=${line#*=} ;;
      UnitFileState=*) file=${line#*=} ;;
      WantedBy=?* | RequiredBy=?*) wanted=yes ;;
      TriggeredBy=?* | Type=dbus) on_demand=yes ;;
      '')
        case $unit in '' | "$service.service" | systemd-* | *getty* | user@* | etcd-deploy-*) file=static ;; esac
        case $file,$wanted,$on_demand in
          static,* | ,*) ;;
          transient,*) printf '%s\ttransient\n' "$unit" ;;
          enabled,* | *,yes,*) printf '%s\tboot\n' "$unit" ;;
          *,) printf '%s\tmanual\n' "$unit" ;;
        esac
        unit='' file='' wanted='' on_demand='' ;;
    esac
  done
)

# Prints the state of the unit $1, which ran before the reboot and was of the kind $2 (`boot` if systemd
# starts it at boot, or `manual`). `ended` means that the unit is not running and that this is expected.
state_of() {
  facts=" $(systemctl show -p LoadState,ActiveState,Job,Result,UnitFileState,ExecMainStartTimestampMonotonic,ConditionResult,ConditionTimestampMonotonic -- "$1" | tr '\n' ' ')"
  has() { case $facts in *\ $1\ *) ;; *) false ;; esac; }
  if has ActiveState=active || has ActiveState=reloading; then echo active
  elif grep -q -s -x -F -e "$1" -e "${1%.service}" -- "$unwanted"; then echo ended
  elif has ActiveState=activating || has 'Job=[1-9]*'; then echo activating
  elif has LoadState=not-found || has LoadState=masked; then echo ended
  elif [ "$2" = boot ] && has UnitFileState=disabled; then echo ended
  elif ! has Result=success; then echo failed
  # A unit is not reported as down if it ran and exited successfully, or its conditions skipped it in this
  # boot.
  elif ! has ExecMainStartTimestampMonotonic=0; then echo ended
  elif has ConditionResult=no && ! has ConditionTimestampMonotonic=0; then echo ended
  else echo inactive; fi
}
