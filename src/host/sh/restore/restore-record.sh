# Replaces a marker file that records the progress of a restore.
# Arguments: state directory, service, service user, data-dir, WAL directory or '', the file's name, its text.

set -e
. lib/restore.sh
take_turn

# Fail if the restore was rolled back while this script waited for the lock.
[ "$1" != restore ] || [ -f "$fence" ] || is_committed || stop 23 "$fence is missing"
write "$state/$1" "$2"
