# Tests a key and certificate in a temporary etcd, with etcdctl as the client.
# Arguments: temporary directory (below one that root owns), etcd, etcdctl, service user, path of an existing
# key or '', then the sizes of the CA, the certificate and (without that path) the key, which follow on stdin.
# Prints `accepted`, or else the output of etcd and etcdctl on stderr. Exits with 0 in both cases, and with 21
# if the test could not run. Only root and the service user can ever read the copy of the key.

scratch=$1 etcd=$2 etcdctl=$3 user=$4 known=$5
shift 5
. lib/path-checks.sh
. lib/durable.sh
. lib/free-bytes.sh
. lib/with-group.sh

guard "${scratch%/*}" "${known%/*}/"
scratch_etcd=
sweep() {
  # Kill the temporary etcd before removing its directory, or it would write there again.
  [ -z "$scratch_etcd" ] || { kill -s KILL -- "-$scratch_etcd" "$scratch_etcd" 2>/dev/null; wait "$scratch_etcd" 2>/dev/null; }
  durable_remove -r "$scratch"
}
trap 'sweep; exit 143' HUP INT TERM
trap '' PIPE
stop() { echo "$1" >&2; sweep; exit 21; }

# Require 512 MiB: the temporary etcd reserves 128 MiB for its WAL, and running members need space for theirs.
free=$(free_bytes "${scratch%/*}") || exit 21
[ "$free" -ge 536870912 ] || stop "there is less than 512 MiB of free space in ${scratch%/*}"
{ rm -rf -- "$scratch" && mkdir -m 0711 -- "$scratch"; } || stop "cannot create $scratch"
put() { { head -c "$2" >"$scratch/$1" && [ "$(wc -c <"$scratch/$1")" -eq "$2" ]; } || stop "the upload was cut off"; }
put ca.pem "$1"
put etcd.pem "$2"
if [ -n "$known" ]; then cp -- "$known" "$scratch/etcd-key.pem" || stop "cannot read $known"; else put etcd-key.pem "$3"; fi
{
  mkdir -- "$scratch/data" && chown -- "$(with_group "$user")" "$scratch/data" "$scratch/etcd-key.pem" &&
    chmod 0644 -- "$scratch/ca.pem" "$scratch/etcd.pem"
} || stop "cannot make $user the owner of $scratch/data"

. lib/scratch-etcd.sh
gentle "$user" || stop 'neither setpriv nor runuser is installed'
cd -- "$scratch" || stop "cannot enter $scratch"
start_scratch 30 "$scratch/said" "$etcd" --data-dir="$scratch/data" --listen-peer-urls=http://127.0.0.1:0 \
  --cert-file="$scratch/etcd.pem" --key-file="$scratch/etcd-key.pem" --trusted-ca-file="$scratch/ca.pem"

tries=0 verdict=
while kill -0 $scratch_etcd 2>/dev/null && [ $tries -lt 4 ]; do
  tries=$((tries + 1))
  # shellcheck disable=SC2086 # split into words on purpose
  env -i PATH="$PATH" HOME=/ ETCDCTL_API=3 timeout -k 1 10 $gently $as "$etcdctl" --endpoints="$url" --cacert="$scratch/ca.pem" \
    --cert="$scratch/etcd.pem" --key="$scratch/etcd-key.pem" --dial-timeout=2s --command-timeout=2s get etcd-deploy \
    </dev/null >"$scratch/answer" 2>&1 && { verdict=accepted; break; }
  ! grep -q -e 'x509: ' -e 'remote error: tls: ' "$scratch/answer" "$scratch/said" || break
done
[ -z "$verdict" ] || echo $verdict
[ -n "$verdict" ] || { head -c 65536 -- "$scratch/answer" 2>/dev/null; tail -c 65536 -- "$scratch/said"; } >&2
sweep
exit 0
