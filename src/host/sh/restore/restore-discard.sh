# Deletes the new data of a restore that ended before it wrote its marker file.
# Arguments: state directory, service, service user, data-dir, WAL directory or '', then `begun` to also
# delete the data of a recorded restore. Exits with 23 if that restore is committed.

set -e
. lib/restore.sh
lock_restore

[ "${1-}" = begun ] || [ ! -f "$state_dir/restore" ] || exit 0
require_not_committed
discard_new_data
