# Runs etcdctl against the temporary etcd that serves the restored data before the service starts. If that
# etcd has exited, prints the end of its log and exits with 22.
# Arguments: state directory, service, service user, data-dir, WAL directory or '', seconds, etcdctl, then its
# arguments.

. lib/restore.sh
. lib/listens.sh
seconds=$1
shift
trust "$1"

read -r port <"$state/restore-port" || exit
listens "$port" || stop 22 "$(tail -c 8000 -- "$state/restore-log")"
as_owner timeout -k 1 "$((seconds + 5))" "$@" --endpoints="https://127.0.0.1:$port" --cacert="$new/ca.pem" \
  --cert="$new/certificate.pem" --key="$new/key.pem" --command-timeout="${seconds}s" --write-out=json
