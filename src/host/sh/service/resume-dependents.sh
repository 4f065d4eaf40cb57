# Starts the recorded units that depend on a service, waits until they run, and deletes the record. Prints
# `UNIT<TAB>STATE` for each. Does nothing if the service is not active. Units that fail to start are listed in
# the marker file `dependents-down`, and are retried whenever a run passes them as arguments.
# Arguments: state directory, service, seconds to wait, then the units to wait for. Units that have been
# deleted, or that somebody else stopped, are skipped.

state=$1 service=$2 end=$(($(date +%s) + $3))
shift 3
. lib/dependents.sh
. lib/property.sh

guard "$state"
[ "$(property "$service" ActiveState)" = active ] || exit 0
start_dependents "$service"
find_note "$service"
# The list of dependent units is renamed once etcd is active, which may be at any moment. Read the old name
# before the new one, so that it is not missed.
noted=$(cat -- "$_note" "$_note-started" 2>/dev/null)
down=$(down_dependents "$service")
is_among() { printf '%s\n' "$2" | cut -d' ' -f1 | grep -q -x -F -e "$1"; }
# Start all units before waiting for any, because they share one timeout.
for unit; do
  if is_among "$unit" "$down" && ! is_among "$unit" "$noted"; then start_dependent "$unit"; fi
done
for unit; do
  is_among "$unit" "$noted" || is_among "$unit" "$down" || continue
  [ "$(systemctl show -p LoadState -- "$unit")" != LoadState=not-found ] || continue
  # A unit that exits at once is briefly active, so require the same state in two consecutive polls.
  before=
  while :; do
    now=$(systemctl show -p ActiveState -- "$unit") job=$(systemctl show -p Job -- "$unit")
    case $now,$job in ActiveState=activating,* | *,Job=[1-9]*) before= ;; "$before") break ;; *) before=$now,$job ;; esac
    [ "$(date +%s)" -lt $end ] || break
    sleep 0.2
  done
  printf '%s\t%s\n' "$unit" "${now#*=}"
  down=$(
    printf '%s\n' "$down" | while read -r one was; do
      case $one in '' | "$unit") ;; *) printf '%s %s\n' "$one" "$was" ;; esac
    done
    case ${now#*=} in active | reloading) ;; *) printf '%s %s\n' "$unit" "${now#*=}" ;; esac
  )
done
if [ -z "$down" ]; then durable_remove "$_note-down"
else printf '%s\n' "$down" | durable_write "$_note-down"; fi
forget_dependents "$service"
