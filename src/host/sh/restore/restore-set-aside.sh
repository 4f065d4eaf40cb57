# Moves a stopped member's old data out of the way of a snapshot restore, by appending a suffix to the names
# of its `member` and WAL directories. Then prints `snapshot status` of the old database, if that is readable.
# Arguments: state directory, service, service user, data-dir, WAL directory or '', the suffix, the binary
# that runs `snapshot status` (etcdutl or etcdctl), and the timeout of that command in seconds.

set -e
. lib/restore.sh
trust "$2"
take_turn

[ -f "$fence" ] || stop 23 "$fence is missing"
database=$data/member/snap/db
if as_owner test -r "$database"; then as_owner flock -w 5 "$database" true || stop 23 "a process still has $database open"; fi
rename "$data/member" "$data/member.$1"
[ -z "$log" ] || rename "$log" "$log.$1"
as_owner timeout -k 1 "$3" "$2" --write-out=json snapshot status "$data/member.$1/snap/db" 2>/dev/null || :
