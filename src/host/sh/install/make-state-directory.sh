# Creates a state directory that only root can read. Argument: its path.

set -e
. lib/path-checks.sh
. lib/own-state.sh

own_state "$1"
