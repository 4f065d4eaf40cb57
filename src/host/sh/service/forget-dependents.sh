# Deletes the notes of the units that depend on a service which stays stopped.
# Arguments: state folder, service.

state=$1
. lib/dependents.sh

guard "$state"
forget_dependents "$2" && durable_remove "$_note-down"
