# Moves a stopped member's old data out of the way of a snapshot restore, by appending a suffix to the names
# of its `member` and WAL directories. Then prints the revision of the old database, if that is readable.
# Arguments: state directory, service, service user, data-dir, WAL directory or '', and the suffix.
# lib/restore.sh shifts the first five arguments into variables, so the suffix is `$1`. Exits with 23 if the
# data is in use, the new name is taken, or `$block_drop_in`, which keeps the service from starting, is
# missing.

set -e
. lib/restore.sh
. lib/database-revision.sh
lock_restore

[ -f "$block_drop_in" ] || fail 23 "$block_drop_in is missing"
database=$data_dir/member/snap/db
if as_service_user test -r "$database"; then as_service_user flock -w 5 "$database" true || fail 23 "a process still has $database open"; fi
rename_if_present "$data_dir/member" "$data_dir/member.$1"
[ -z "$wal_dir" ] || rename_if_present "$wal_dir" "$wal_dir.$1"
database_revision "$data_dir/member.$1/snap/db" 2>/dev/null || :
