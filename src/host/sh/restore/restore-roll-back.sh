# Rolls back an uncommitted restore: deletes the new data, and renames the old data back.
# Arguments: those of lib/restore.sh, the suffix of the old data, `start` if the member was running, and
# `keep` if the record stays for now.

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
# A member without its WAL could bootstrap an empty cluster.
if [ "$2" = start ] && as_owner test -d "${log:-$data/member/wal}"; then start; fi
[ "$3" = keep ] || forget
