# Revokes leases in the temporary etcd that serves the restored data. A lease may expire meanwhile, so
# failures are only printed, and the caller must check which leases remain.
# Arguments: state directory, service, service user, data-dir, WAL directory or '', etcdctl, then hex IDs.
# lib/restore.sh shifts the first five arguments into variables, and sets `$new_data_dir`, which has the TLS
# files.

. lib/restore.sh
etcdctl=$1
shift
require_trusted_program "$etcdctl"

read -r port <"$state_dir/restore-port" || exit
# Run 16 etcdctl processes at once: each takes only one lease, and concurrent requests share a disk write.
running=0
for lease; do
  as_service_user timeout -k 1 35 "$etcdctl" --endpoints="https://127.0.0.1:$port" --cacert="$new_data_dir/ca.pem" --cert="$new_data_dir/certificate.pem" \
    --key="$new_data_dir/key.pem" --dial-timeout=30s --command-timeout=30s lease revoke -- "$lease" >/dev/null &
  running=$((running + 1))
  [ $((running % 16)) -ne 0 ] || wait
done
wait
