# Replaces a marker file that records the progress of a restore.
# Arguments: state directory, service, service user, data-dir, WAL directory or '', the file's name, its text.

set -e
. lib/restore.sh
lock_restore

# Fail if the restore was rolled back while this script waited for the lock.
[ "$1" != restore ] || [ -f "$block_drop_in" ] || is_committed || fail 23 "$block_drop_in is missing"
write_file "$state_dir/$1" "$2"
