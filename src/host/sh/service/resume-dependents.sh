# Starts the systemd units that depend on etcd's service again, and waits until they run. systemd stops them
# together with etcd, but does not start them. Does nothing if the service is not active.
# Arguments: state directory, service, seconds to wait, then the units to wait for. Prints `UNIT<TAB>STATE`
# for each of those, but skips a unit that has been deleted or is in neither of these lists in the state
# directory:
# - `dependents` (`$dependents_file`): the units that were running when a script stopped etcd, one per line.
#   This script starts all of them, and finally deletes the list.
# - `dependents-down`: `UNIT STATE` for each unit that an earlier run failed to start. Such a unit is retried
#   only if it is an argument. This script updates the list.

state_dir=$1 service=$2 deadline=$(($(date +%s) + $3))
shift 3
. lib/dependents.sh
. lib/property.sh

require_private "$state_dir"
[ "$(service_property "$service" ActiveState)" = active ] || exit 0
start_dependents "$service"
set_dependents_file "$service"
# start_dependents has queued the starts, and a helper unit that renames `dependents` to `dependents-started`
# so that no later run repeats them. That can happen at any moment, so read the old name before the new one.
recorded=$(cat -- "$dependents_file" "$dependents_file-started" 2>/dev/null)
failed_units=$(failed_dependents "$service")
is_listed_in() { printf '%s\n' "$2" | cut -d' ' -f1 | grep -q -x -F -e "$1"; }
# Retry the requested units that are only in `dependents-down`. Start all of them before waiting for any,
# because they share one timeout.
for unit; do
  if is_listed_in "$unit" "$failed_units" && ! is_listed_in "$unit" "$recorded"; then start_dependent "$unit"; fi
done
for unit; do
  is_listed_in "$unit" "$recorded" || is_listed_in "$unit" "$failed_units" || continue
  [ "$(systemctl show -p LoadState -- "$unit")" != LoadState=not-found ] || continue
  # A unit that exits at once is briefly active, so require the same state in two consecutive polls.
  previous_state=
  while :; do
    current_state=$(systemctl show -p ActiveState -- "$unit") job=$(systemctl show -p Job -- "$unit")
    case $current_state,$job in ActiveState=activating,* | *,Job=[1-9]*) previous_state= ;; "$previous_state") break ;; *) previous_state=$current_state,$job ;; esac
    [ "$(date +%s)" -lt $deadline ] || break
    sleep 0.2
  done
  printf '%s\t%s\n' "$unit" "${current_state#*=}"
  # Drop this unit's row from the failed units, and add a new row if the unit is not running.
  failed_units=$(
    printf '%s\n' "$failed_units" | while read -r failed_unit failed_state; do
      case $failed_unit in '' | "$unit") ;; *) printf '%s %s\n' "$failed_unit" "$failed_state" ;; esac
    done
    case ${current_state#*=} in active | reloading) ;; *) printf '%s %s\n' "$unit" "${current_state#*=}" ;; esac
  )
done
if [ -z "$failed_units" ]; then durable_remove "$dependents_file-down"
else printf '%s\n' "$failed_units" | durable_write "$dependents_file-down"; fi
forget_dependents "$service"
