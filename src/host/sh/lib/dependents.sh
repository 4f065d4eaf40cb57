# Keeps the units that depend on etcd running. systemd passes a stop or restart of a service on to the units
# that name it in Requires=, Requisite=, BindsTo= or PartOf=, but never a start (systemd.unit(5)).
#
# A script calls `note_dependents SERVICE` before it stops or restarts etcd, and `start_dependents SERVICE`
# after it has asked systemd to start etcd. The units are recorded in the marker file `dependents` in the
# state directory (`$state` if set), so the list survives the run and a reboot. Without such units nothing is
# written.

# shellcheck source=/dev/null # most scripts have it already, and ShellCheck misreads a second copy
. lib/path-checks.sh
. lib/state-directory.sh

# Sets $_note to the path of the marker file that lists a service's dependent units.
find_note() { _note=${state:-/var/lib/etcd-deploy/$1}/dependents; }

# Prints the units that depend on a service, also through other units, nearest first: `Dependent=UNIT` for
# one that runs, and `Idle=UNIT` for one that does not, although it is enabled.
all_dependents() (
  set -f
  set -- "$1.service"
  first=$1 seen=" $1 "
  while [ $# -gt 0 ]; do
    one=$1 kind='' active='' job='' boot=''
    shift
    for word in $(systemctl show -p Type,ActiveState,Job,UnitFileState,RequiredBy,RequisiteOf,BoundBy,ConsistsOf,PropagatesStopTo -- "$one"); do
      case $word in
        Type=*) kind=${word#*=} ;;
        ActiveState=*) active=${word#*=} ;;
        Job=*) job=${word#*=} ;;
        UnitFileState=*) boot=${word#*=} ;;
        *)
          word=${word#*=}
          # Remove the quotes that systemd puts around a unit name with a backslash.
          case $word in \"*) word=$(printf '%s\n' "$word" | sed 's/"//g; s/\\\\/\\/g') ;; esac
          case $word in etcd-deploy-*) continue ;; *.*) ;; *) continue ;; esac
          case $seen in *" $word "*) ;; *) seen="$seen$word " && set -- "$@" "$word" ;; esac ;;
      esac
    done
    # A unit that waits for its start counts as running. A one-time job in progress does not.
    case $active,$kind,$job,$boot in
      active,* | reloading,*) role=Dependent ;;
      *,oneshot,* | deactivating,*) continue ;;
      activating,* | *,[1-9]*) role=Dependent ;;
      *,enabled) role=Idle ;;
      *) continue ;;
    esac
    [ "$one" = "$first" ] || printf '%s=%s\n' "$role" "$one"
  done
)

# Prints the running units that would stop with a service.
dependents() { all_dependents "$1" | sed -n 's/^Dependent=//p'; }

# Prints the recorded dependent units that have not been started successfully yet.
noted_dependents() { find_note "$1" && { [ ! -f "$_note" ] || cat -- "$_note"; }; }

# Prints the rows `UNIT STATE` of the marker file `dependents-down`: the units that a run failed to start.
# Omits units that have since been started, deliberately stopped, masked or deleted.
down_dependents() {
  find_note "$1"
  [ -f "$_note-down" ] || return 0
  while read -r _unit _was; do
    case $(systemctl show -p LoadState,ActiveState -- "$_unit"),$_was in
      *=not-found* | *=masked*) ;;
      *=failed* | *=activating* | *=inactive*,inactive) printf '%s %s\n' "$_unit" "$_was" ;;
    esac
  done <"$_note-down"
}

# Records the running units that depend on a service in a marker file. Fails if the file cannot be written.
note_dependents() (
  find_note "$1"
  # An earlier start may have left a transient unit that waits to rename the marker file. Stop it, or it would
  # rename the new file.
  [ ! -f "$_note" ] || systemctl stop -- "etcd-deploy-resume-$1.service" 2>/dev/null || :
  durable_remove "$_note-started"
  running=$(dependents "$1" 2>/dev/null)
  [ -n "$running" ] || exit 0
  own_state "${_note%/*}" || exit
  { printf '%s\n' "$running"; noted_dependents "$1" | grep -v -x -F -e "$running" || :; } | durable_write "$_note"
)

# `start_dependent UNIT` asks systemd to start a unit that depends on etcd. It does not wait for the unit to
# start, and ignores errors.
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
# is not renamed while a change is unconfirmed, because a rollback needs it.
start_dependents() {
  find_note "$1"
  [ -f "$_note" ] || return 0
  while IFS= read -r _unit; do start_dependent "$_unit"; done <"$_note"
  [ ! -d "${_note%/*}/previous" ] || return 0
  systemctl reset-failed -- "etcd-deploy-resume-$1.service" 2>/dev/null || :
  # The unit of an earlier call may have renamed the file by now, and a failed unit would stay on the host.
  # The path is part of the command because systemd 252 corrupts a `$` in a transient unit when it reloads. The
  # path needs no quotes, since its only variable part is a validated service name.
  systemd-run --quiet --no-block --unit="etcd-deploy-resume-$1" --property="Requires=$1.service" \
    --property="After=$1.service" /bin/sh -c "[ ! -f $_note ] || mv -f -T -- $_note $_note-started" 2>/dev/null || :
}

# Deletes the list of dependent units of a service that stays stopped.
forget_dependents() {
  find_note "$1"
  [ ! -f "$_note" ] || systemctl stop -- "etcd-deploy-resume-$1.service" 2>/dev/null || :
  durable_remove "$_note" "$_note-started"
}
