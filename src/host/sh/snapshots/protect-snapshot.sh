# Records the snapshot that a restore is using, so that keep-snapshot.sh does not delete it.
# Arguments: the directory, and the snapshot's name. An empty name removes the record.

. lib/path-checks.sh
. lib/durable.sh

in_use_file=$1/.in-use
require_private "$1"
if [ -z "$2" ]; then durable_remove "$in_use_file"; else printf '%s\n' "$2" | durable_write "$in_use_file"; fi
