# Prints the systemd properties of a service. Argument: service.

. lib/show-service.sh
show_service "$1"
