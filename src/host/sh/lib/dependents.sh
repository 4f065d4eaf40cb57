# Keeps the units that depend on etcd running. systemd passes a stop or restart of a service on to the units
# that name it in Requires=, Requisite=, BindsTo= or PartOf=, but never a start (systemd.unit(5)).
#
# A script calls `record_dependents SERVICE` before it stops or restarts etcd, and `start_dependents SERVICE`
# after it has asked systemd to start etcd. The units are recorded in the marker file `dependents` in the
# state directory (`$state_dir` if set), so the list survives a reboot. An empty list is not written.

# shellcheck source=/dev/null # most scripts have it already, and ShellCheck misreads a second copy
. lib/path-checks.sh
. lib/state-directory.sh

set_dependents_file() { dependents_file=${state_dir:-/var/lib/etcd-deploy/$1}/dependents; }

# Prints the units that depend on a service, also through other units, nearest first: `Dependent=UNIT` for a
# running unit, and `Idle=UNIT` for a unit that is enabled but stopped.
all_dependents() (
  set -f
  set -- "$1.service"
  etcd_unit=$1 seen=" $1 "
  while [ $# -gt 0 ]; do
    current=$1 type='' active='' job='' enablement=''
    shift
    for field in $(systemctl show -p Type,ActiveState,Job,UnitFileState,RequiredBy,RequisiteOf,BoundBy,ConsistsOf,PropagatesStopTo -- "$current"); do
      case $field in
        Type=*) type=${field#*=} ;;
        ActiveState=*) active=${field#*=} ;;
        Job=*) job=${field#*=} ;;
        UnitFileState=*) enablement=${field#*=} ;;
        *)
          field=${field#*=}
          # Remove the quotes that systemd puts around a unit name with a backslash.
          case $field in \"*) field=$(printf '%s\n' "$field" | sed 's/"//g; s/\\\\/\\/g') ;; esac
          case $field in etcd-deploy-*) continue ;; *.*) ;; *) continue ;; esac
          case $seen in *" $field "*) ;; *) seen="$seen$field " && set -- "$@" "$field" ;; esac ;;
      esac
    done
    # A unit that waits for its start counts as running. A one-time job in progress does not.
    case $active,$type,$job,$enablement in
      active,* | reloading,*) role=Dependent ;;
      *,oneshot,* | deactivating,*) continue ;;
      activating,* | *,[1-9]*) role=Dependent ;;
      *,enabled) role=Idle ;;
      *) continue ;;
    esac
    [ "$current" = "$etcd_unit" ] || printf '%s=%s\n' "$role" "$current"
  done
)

running_dependents() { all_dependents "$1" | sed -n 's/^Dependent=//p'; }

# Prints the recorded dependent units that have not been started successfully yet.
recorded_dependents() { set_dependents_file "$1" && { [ ! -f "$dependents_file" ] || cat -- "$dependents_file"; }; }

# Prints the rows `UNIT STATE` of the marker file `dependents-down`: the units that a run failed to start.
# Omits units that have since been started, deliberately stopped, masked or deleted.
failed_dependents() {
  set_dependents_file "$1"
  [ -f "$dependents_file-down" ] || return 0
  while read -r _unit _recorded_state; do
    case $(systemctl show -p LoadState,ActiveState -- "$_unit"),$_recorded_state in
      *=not-found* | *=masked*) ;;
      *=failed* | *=activating* | *=inactive*,inactive) printf '%s %s\n' "$_unit" "$_recorded_state" ;;
    esac
  done <"$dependents_file-down"
}

# Records the running units that depend on a service in a marker file. Fails if the file cannot be written.
record_dependents() (
  set_dependents_file "$1"
  # An earlier start may have left a transient unit that waits to rename the marker file. Stop it, or it would
  # rename the new file.
  [ ! -f "$dependents_file" ] || systemctl stop -- "etcd-deploy-resume-$1.service" 2>/dev/null || :
  durable_remove "$dependents_file-started"
  running=$(running_dependents "$1" 2>/dev/null)
  [ -n "$running" ] || exit 0
  make_state_dir "${dependents_file%/*}" || exit
  { printf '%s\n' "$running"; recorded_dependents "$1" | grep -v -x -F -e "$running" || :; } | durable_write "$dependents_file"
)

# `start_dependent UNIT` queues the start of a unit, and ignores errors.
start_dependent() {
  # Ignore a target's requirements, or it would also start units that were not running before.
  case $1 in *.target) _mode=ignore-requirements ;; *) _mode=replace ;; esac
  systemctl reset-failed -- "$1" 2>/dev/null || :
  systemctl start --no-block --job-mode=$_mode -- "$1" 2>/dev/null || :
}

# Starts the units that were recorded as depending on etcd, without waiting. They pull in etcd, so call this
# only if etcd should be running.
#
# Once etcd is active, a transient unit renames the marker file to `dependents-started`, from which the run
# reads the units to check. This keeps later runs from starting a unit that was deliberately stopped. The file
# is not renamed while a change is unconfirmed (`previous/` exists), because a rollback needs it.
start_dependents() {
  set_dependents_file "$1"
  [ -f "$dependents_file" ] || return 0
  while IFS= read -r _unit; do start_dependent "$_unit"; done <"$dependents_file"
  [ ! -d "${dependents_file%/*}/previous" ] || return 0
  systemctl reset-failed -- "etcd-deploy-resume-$1.service" 2>/dev/null || :
  # The unit of an earlier call may have renamed the file by now, and a failed unit would stay on the host.
  # The path is part of the command because systemd 252 corrupts a `$` in a transient unit when it reloads.
  # The path needs no quotes, since its only variable part is a validated service name.
  systemd-run --quiet --no-block --unit="etcd-deploy-resume-$1" --property="Requires=$1.service" \
    --property="After=$1.service" /bin/sh -c "[ ! -f $dependents_file ] || mv -f -T -- $dependents_file $dependents_file-started" 2>/dev/null || :
}

# Deletes the list of dependent units of a service that stays stopped.
forget_dependents() {
  set_dependents_file "$1"
  [ ! -f "$dependents_file" ] || systemctl stop -- "etcd-deploy-resume-$1.service" 2>/dev/null || :
  durable_remove "$dependents_file" "$dependents_file-started"
}
