# Creates a state directory that only root can read. Argument: its path.

set -e
. lib/path-checks.sh
. lib/state-directory.sh

make_state_dir "$1"
