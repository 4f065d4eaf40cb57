# Replaces a marker file that records the progress of a restore.
# Arguments: state directory, service, service user, data-dir, WAL directory or '', the file's name, its text.
# lib/restore.sh shifts the first five arguments into variables, so the name is `$1` and the text `$2`. Exits
# with 23 if the restore was rolled back, which removes `$block_drop_in`, the drop-in that keeps the service
# from starting.

set -e
. lib/restore.sh
lock_restore

# Fail if the restore was rolled back while this script waited for the lock.
[ "$1" != restore ] || [ -f "$block_drop_in" ] || is_committed || fail 23 "$block_drop_in is missing"
write_file "$state_dir/$1" "$2"
