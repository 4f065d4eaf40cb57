# Deletes the marker files that list the dependent units of a service that stays stopped.
# Arguments: state directory, service.

state_dir=$1
. lib/dependents.sh

require_private "$state_dir"
# forget_dependents sets `$dependents_file`. The file with `-down` lists the units that failed to start again.
forget_dependents "$2" && durable_remove "$dependents_file-down"
