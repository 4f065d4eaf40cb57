# Builds a member's new data from a snapshot, beside the old data, which may be in use.
# Arguments: state directory, service, service user, data-dir, WAL directory or '', the snapshot in a
# directory that only root can enter, the cluster token, the tool that restores it, then the flags of that
# tool.
# stdin: CA, certificate and key for the temporary etcd that will verify the new data, each as one line of
# base64.

set -e
. lib/restore.sh
. lib/tool-error.sh
snapshot=$1 token=$2 tool=$3
shift 3
set -- "$@" --initial-cluster-token="$token"
guard "${snapshot%/*}"
trust "$tool"
{ read -r ca && read -r certificate && read -r key; } || stop 24 'the transfer was cut off'
take_turn

must_not_be_committed
discard_new
by_owner durable_mkdir "$data"
[ -z "$log" ] || by_owner durable_mkdir "${log%/*}/"
# The service user cannot enter the snapshot's directory, so it gets the file as a descriptor.
chmod 0644 -- "$snapshot"
said=$(as_owner "$tool" snapshot restore /proc/self/fd/6 --data-dir="$new" ${log:+"--wal-dir=$new_log"} "$@" 6<"$snapshot" 2>&1) ||
  { status=$? && stop 22 "$(printf '%s\n' "$said" | tool_error "$tool" $status)"; }
put() { printf '%s\n' "$2" | base64 -d | as_owner tee -- "$new/$1" >/dev/null; }
as_owner touch -- "$new/$token"
put ca.pem "$ca"
put certificate.pem "$certificate"
put key.pem "$key"
for folder in "$new" ${new_log:+"$new_log"}; do by_owner flush_data "$folder"; done
by_owner flush_names "$new" ${new_log:+"$new_log"}
