# Prints the systemd properties of a member's service, preceded by `Unconfirmed=yes` if a change to the member
# can still be rolled back. Arguments: service, state directory.

. lib/show-service.sh
[ ! -d "$2/previous" ] || echo Unconfirmed=yes
. lib/current-service.sh
if [ -f "$2/renamed" ]; then show_service "$(current_service "$1" "$2")"; else show_service "$1"; fi
