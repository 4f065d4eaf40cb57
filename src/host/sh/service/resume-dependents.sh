# Starts the recorded units that depend on a service, waits until they run, and deletes the record. Prints
# `UNIT<TAB>STATE` for each. Does nothing if the service is not active. Units that fail to start are listed in
# the marker file `dependents-down`, and are retried whenever a run passes them as arguments.
# Arguments: state directory, service, seconds to wait, then the units to wait for. Units that have been
# deleted, or that somebody else stopped, are skipped.

state_dir=$1 service=$2 deadline=$(($(date +%s) + $3))
shift 3
. lib/dependents.sh
. lib/property.sh

require_private "$state_dir"
[ "$(service_property "$service" ActiveState)" = active ] || exit 0
start_dependents "$service"
set_dependents_file "$service"
# A transient unit renames the list of dependent units once etcd is active, which may be at any moment. Read
# the old name before the new one, so that the list is not missed.
recorded=$(cat -- "$dependents_file" "$dependents_file-started" 2>/dev/null)
failed_units=$(failed_dependents "$service")
is_listed_in() { printf '%s\n' "$2" | cut -d' ' -f1 | grep -q -x -F -e "$1"; }
# Start all units before waiting for any, because they share one timeout.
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
