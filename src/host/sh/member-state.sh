# Prints the state of the service, and whether a change is unconfirmed. Arguments: service, state folder.

. lib/show-service.sh
[ ! -d "$2/previous" ] || echo Unconfirmed=yes
show_service "$1"
