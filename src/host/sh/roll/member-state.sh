# Prints the state of the service, and whether a change is unconfirmed. Arguments: service, state directory.

. lib/show-service.sh
[ ! -d "$2/previous" ] || echo Unconfirmed=yes
. lib/current-service.sh
if [ -f "$2/renamed" ]; then show_service "$(serving "$1" "$2")"; else show_service "$1"; fi
