# Creates a state directory that only root can read. Argument: its path.

set -e
. lib/private-way.sh
. lib/own-state.sh

own_state "$1"
