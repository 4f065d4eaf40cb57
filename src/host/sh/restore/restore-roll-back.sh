# Rolls back a restore before its point of no return: deletes the new data, and restores the old.
# Arguments: state directory, service, service user, data-dir, WAL directory or '', the suffix of the old
# data, `start` if the member was running, and `keep` to keep the restore's marker file.
# lib/restore.sh shifts the first five arguments into variables, so the last three are `$1` to `$3`. Exits
# with 23 if the restore is committed, or if a directory is in the way of the old data.

set -e
. lib/restore.sh
lock_restore

require_not_committed
discard_new_data
[ -f "$state_dir/restore" ] || exit 0
[ -z "$wal_dir" ] || rename_if_present "$wal_dir.$1" "$wal_dir"
rename_if_present "$data_dir/member.$1" "$data_dir/member"
remove_block_drop_in
systemctl daemon-reload
# Start the member only if its WAL is back. Without it, etcd could bootstrap an empty cluster.
if [ "$2" = start ] && as_service_user test -d "${wal_dir:-$data_dir/member/wal}"; then start_service; fi
[ "$3" = keep ] || remove_restore_state
