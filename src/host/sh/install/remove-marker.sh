# Removes a marker file, if it exists. Argument: its path.

set -e
[ -e "$1" ] || exit 0
. lib/path-checks.sh
. lib/durable.sh

require_private "${1%/*}"
durable_remove "$1"
