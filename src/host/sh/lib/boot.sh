# What the scripts of `restart` and `reboot` share. It consumes their first three arguments: the state folder,
# the service, and the operation.
#
# Before a member is restarted, its host gets a note that is named after the operation. The first line is the
# mark from before. While the turn is not over, the second is `open`, and the rows of `running_services` follow.
# In the file `$unwanted`, a person may list those of them that need not come back. It ends with the note.

# shellcheck disable=SC2034 # not every script needs the note
state=$1 service=$2 operation=$3 note=$1/$3 unwanted=$1/$3-without
shift 3
. lib/private-way.sh
. lib/durable.sh
. lib/own-state.sh
. lib/property.sh
read -r boot_id </proc/sys/kernel/random/boot_id

# Prints a text that changes exactly when the operation has had its effect, whoever brought that about.
mark() {
  if [ "$operation" = reboot ]; then echo "$boot_id"
  else echo "$boot_id/$(property "$service" ExecMainStartTimestampMonotonic)"; fi
}

# Prints the state of the system. It counts as `stopping` also while logind lets programs delay a shutdown.
system_state() {
  case $(timeout 2 busctl --auto-start=no get-property org.freedesktop.login1 /org/freedesktop/login1 \
    org.freedesktop.login1.Manager PreparingForShutdown 2>/dev/null) in
    *true) echo stopping ;;
    *) systemctl is-system-running 2>/dev/null || : ;;
  esac
}

# Prints `UNIT<TAB>KIND` for the other services that run. The kind is `boot` if systemd starts it by itself,
# `manual` if somebody must, and `transient` if its unit ends with this boot. Services that come on demand, and
# those that have no say in their own start (static), are left out.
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

# Prints the state of the unit $1, which ran before the reboot and was of the kind $2. It is `ended` if
# nothing is wrong with its absence.
state_of() {
  facts=" $(systemctl show -p LoadState,ActiveState,Job,Result,UnitFileState,ExecMainStartTimestampMonotonic,ConditionResult,ConditionTimestampMonotonic -- "$1" | tr '\n' ' ')"
  has() { case $facts in *\ $1\ *) ;; *) false ;; esac; }
  if has ActiveState=active || has ActiveState=reloading; then echo active
  elif grep -q -s -x -F -e "$1" -e "${1%.service}" -- "$unwanted"; then echo ended
  elif has ActiveState=activating || has 'Job=[1-9]*'; then echo activating
  elif has LoadState=not-found || has LoadState=masked; then echo ended
  elif [ "$2" = boot ] && has UnitFileState=disabled; then echo ended
  elif ! has Result=success; then echo failed
  # It has left when it had nothing to do, or its conditions say that this boot does not need it.
  elif ! has ExecMainStartTimestampMonotonic=0; then echo ended
  elif has ConditionResult=no && ! has ConditionTimestampMonotonic=0; then echo ended
  else echo inactive; fi
}
