# Rolls back a restore that has not reached its point of no return: deletes the new data, and renames the old
# data back.
# Arguments: state directory, service, service user, data-dir, WAL directory or '', the suffix of the old
# data, `start` if the member was running, and `keep` to keep the restore's marker file.

set -e
. lib/restore.sh
take_turn

must_not_be_committed
discard_new
[ -f "$state/restore" ] || exit 0
[ -z "$log" ] || rename "$log.$1" "$log"
rename "$data/member.$1" "$data/member"
remove_fence
systemctl daemon-reload
# Start the member only if its WAL is back. Without it, etcd could bootstrap an empty cluster.
if [ "$2" = start ] && as_owner test -d "${log:-$data/member/wal}"; then start; fi
[ "$3" = keep ] || forget
