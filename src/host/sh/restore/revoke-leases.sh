# Revokes leases in the temporary etcd of restore-closed.sh. A lease may expire meanwhile, so failures are
# only printed, and the caller must check which leases remain.
# Arguments: those of lib/restore.sh, etcdctl, then the IDs in hex.

. lib/restore.sh
etcdctl=$1
shift
trust "$etcdctl"

read -r port <"$state/restore-port" || exit
# etcdctl takes one lease at a time. Requests that arrive together share a write to the disk.
running=0
for lease; do
  as_owner timeout -k 1 35 "$etcdctl" --endpoints="https://127.0.0.1:$port" --cacert="$new/ca.pem" --cert="$new/certificate.pem" \
    --key="$new/key.pem" --dial-timeout=30s --command-timeout=30s lease revoke -- "$lease" >/dev/null &
  running=$((running + 1))
  [ $((running % 16)) -ne 0 ] || wait
done
wait
