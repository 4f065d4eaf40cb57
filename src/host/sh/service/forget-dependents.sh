# Deletes the marker files that list the dependent units of a service that stays stopped.
# Arguments: state directory, service.

state=$1
. lib/dependents.sh

guard "$state"
forget_dependents "$2" && durable_remove "$_note-down"
