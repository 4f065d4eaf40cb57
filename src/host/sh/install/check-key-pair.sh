# Tests a key and certificate in a temporary etcd, with etcdctl as the client.
# Arguments: temporary directory (below one that root owns), etcd, etcdctl, service user, path of an existing
# key or '', then the sizes of the CA, the certificate and (without that path) the key, which follow on stdin.
# Prints `accepted`, or else the output of etcd and etcdctl on stderr. Exits with 0 in both cases, and with 21
# if the test could not run. Only root and the service user can ever read the copy of the key.

scratch_dir=$1 etcd=$2 etcdctl=$3 user=$4 existing_key=$5 etcd_log=$1/said
shift 5
. lib/path-checks.sh
. lib/durable.sh
. lib/free-bytes.sh
. lib/with-group.sh

require_private "${scratch_dir%/*}" "${existing_key%/*}/"
scratch_pid=
clean_up() {
  # Kill the temporary etcd before removing its directory, or it would write there again.
  [ -z "$scratch_pid" ] || { kill -s KILL -- "-$scratch_pid" "$scratch_pid" 2>/dev/null; wait "$scratch_pid" 2>/dev/null; }
  durable_remove -r "$scratch_dir"
}
trap 'clean_up; exit 143' HUP INT TERM
trap '' PIPE
fail() { echo "$1" >&2; clean_up; exit 21; }

# Require 512 MiB: the temporary etcd reserves 128 MiB for its WAL, and running members need space for theirs.
free=$(free_bytes "${scratch_dir%/*}") || exit 21
[ "$free" -ge 536870912 ] || fail "there is less than 512 MiB of free space in ${scratch_dir%/*}"
{ rm -rf -- "$scratch_dir" && mkdir -m 0711 -- "$scratch_dir"; } || fail "cannot create $scratch_dir"
receive_file() { { head -c "$2" >"$scratch_dir/$1" && [ "$(wc -c <"$scratch_dir/$1")" -eq "$2" ]; } || fail "the upload was cut off"; }
receive_file ca.pem "$1"
receive_file etcd.pem "$2"
if [ -n "$existing_key" ]; then cp -- "$existing_key" "$scratch_dir/etcd-key.pem" || fail "cannot read $existing_key"
else receive_file etcd-key.pem "$3"; fi
{
  mkdir -- "$scratch_dir/data" && chown -- "$(owner_and_group "$user")" "$scratch_dir/data" "$scratch_dir/etcd-key.pem" &&
    chmod 0644 -- "$scratch_dir/ca.pem" "$scratch_dir/etcd.pem"
} || fail "cannot make $user the owner of $scratch_dir/data"

# These functions set the command prefixes `$low_priority` and `$run_as`, and etcd's `$url` and
# `$scratch_pid`.
. lib/scratch-etcd.sh
set_scratch_prefixes "$user" || fail 'neither setpriv nor runuser is installed'
cd -- "$scratch_dir" || fail "cannot enter $scratch_dir"
start_scratch_etcd 30 "$etcd_log" "$etcd" --data-dir="$scratch_dir/data" --listen-peer-urls=http://127.0.0.1:0 \
  --cert-file="$scratch_dir/etcd.pem" --key-file="$scratch_dir/etcd-key.pem" --trusted-ca-file="$scratch_dir/ca.pem"

tries=0 result=
while kill -0 $scratch_pid 2>/dev/null && [ $tries -lt 4 ]; do
  tries=$((tries + 1))
  # shellcheck disable=SC2086 # split into words on purpose
  env -i PATH="$PATH" HOME=/ ETCDCTL_API=3 timeout -k 1 10 $low_priority $run_as "$etcdctl" --endpoints="$url" --cacert="$scratch_dir/ca.pem" \
    --cert="$scratch_dir/etcd.pem" --key="$scratch_dir/etcd-key.pem" --dial-timeout=2s --command-timeout=2s get etcd-deploy \
    </dev/null >"$scratch_dir/answer" 2>&1 && { result=accepted; break; }
  ! grep -q -e 'x509: ' -e 'remote error: tls: ' "$scratch_dir/answer" "$etcd_log" || break
done
[ -z "$result" ] || echo $result
[ -n "$result" ] || { head -c 65536 -- "$scratch_dir/answer" 2>/dev/null; tail -c 65536 -- "$etcd_log"; } >&2
clean_up
exit 0
