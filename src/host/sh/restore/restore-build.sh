# Builds a member's new data from a snapshot, beside the old data, which may be in use.
# Arguments: state directory, service, service user, data-dir, WAL directory or '', the snapshot in a
# directory that only root can enter, the cluster token, the restore tool, then that tool's flags.
# stdin: CA, certificate and key for the temporary etcd that verifies the new data, a base64 line each.
# lib/restore.sh shifts the first five arguments into variables, and sets `$new_data_dir` and `$new_wal_dir`.
# Exit codes: 22 the restore tool failed, 23 the restore is already committed, 24 stdin was cut off.

set -e
. lib/restore.sh
. lib/tool-error.sh
snapshot=$1 token=$2 tool=$3
shift 3
set -- "$@" --initial-cluster-token="$token"
require_private "${snapshot%/*}"
require_trusted_program "$tool"
{ read -r ca && read -r certificate && read -r key; } || fail 24 'the transfer was cut off'
lock_restore

require_not_committed
discard_new_data
durable_as_service_user durable_mkdir "$data_dir"
[ -z "$wal_dir" ] || durable_as_service_user durable_mkdir "${wal_dir%/*}/"
# The service user cannot enter the snapshot's directory, so it gets the file as a descriptor.
chmod 0644 -- "$snapshot"
output=$(as_service_user "$tool" snapshot restore /proc/self/fd/6 --data-dir="$new_data_dir" ${wal_dir:+"--wal-dir=$new_wal_dir"} "$@" 6<"$snapshot" 2>&1) ||
  { status=$? && fail 22 "$(printf '%s\n' "$output" | tool_error "$tool" $status)"; }
write_pem() { printf '%s\n' "$2" | base64 -d | as_service_user tee -- "$new_data_dir/$1" >/dev/null; }
# restore-activate.sh recognizes the data of this attempt by the file that is named after the token.
as_service_user touch -- "$new_data_dir/$token"
write_pem ca.pem "$ca"
write_pem certificate.pem "$certificate"
write_pem key.pem "$key"
for directory in "$new_data_dir" ${new_wal_dir:+"$new_wal_dir"}; do durable_as_service_user sync_data_dir "$directory"; done
durable_as_service_user sync_parents "$new_data_dir" ${new_wal_dir:+"$new_wal_dir"}
