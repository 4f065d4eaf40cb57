# Starts the noted units that depend on a service, waits until they run, and deletes the note. Prints a row
# `UNIT<TAB>STATE` for each of them. Leaves everything as it is if the service is not active.
# Arguments: state folder, service, seconds to wait, then the units that the run knows of. Another unit, one
# that was deleted since, or one that somebody else had stopped, is not waited for.

state=$1 service=$2 end=$(($(date +%s) + $3))
shift 3
. lib/dependents.sh
. lib/property.sh

guard "$state"
[ "$(property "$service" ActiveState)" = active ] || exit 0
start_dependents "$service"
find_note "$service"
# The note may be renamed at any moment, so it is read before its new name.
noted=$(cat -- "$_note" "$_note-started" 2>/dev/null)
for unit; do
  printf '%s\n' "$noted" | grep -q -x -F -e "$unit" || continue
  [ "$(systemctl show -p LoadState -- "$unit")" != LoadState=not-found ] || continue
  # A unit that exits at once is active for a moment, so it has to be active at two looks in a row.
  before=
  while :; do
    now=$(systemctl show -p ActiveState -- "$unit") job=$(systemctl show -p Job -- "$unit")
    case $now,$job in ActiveState=activating,* | *,Job=[1-9]*) before= ;; "$before") break ;; *) before=$now,$job ;; esac
    [ "$(date +%s)" -lt $end ] || break
    sleep 0.2
  done
  printf '%s\t%s\n' "$unit" "${now#*=}"
done
forget_dependents "$service"
