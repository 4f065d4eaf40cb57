# Deletes the new data of a restore that ended before it wrote its marker file.
# Arguments: state directory, service, service user, data-dir, WAL directory or ''.

set -e
. lib/restore.sh
lock_restore

[ -f "$state_dir/restore" ] || discard_new_data
