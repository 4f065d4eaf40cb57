# Starts the noted units that depend on a service, waits until they run, and deletes the note. Prints a row
# `UNIT<TAB>STATE` for each of them. Leaves everything as it is if the service is not active.
# Those that do not run go into the note `dependents-down`, and are started again whenever a run names them.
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
down=$(down_dependents "$service")
is_among() { printf '%s\n' "$2" | cut -d' ' -f1 | grep -q -x -F -e "$1"; }
# All are started before the first is waited for, because they share the time.
for unit; do
  if is_among "$unit" "$down" && ! is_among "$unit" "$noted"; then start_dependent "$unit"; fi
done
for unit; do
  is_among "$unit" "$noted" || is_among "$unit" "$down" || continue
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
