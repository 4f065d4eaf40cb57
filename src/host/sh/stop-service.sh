# Stops a service and waits for its exit. The service stays enabled, so it is back after a reboot.
# Argument: service.

set -e
. lib/dependents.sh
note_dependents "$1"
systemctl stop -- "$1.service"
