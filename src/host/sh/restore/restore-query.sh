# Runs etcdctl against the temporary etcd that serves the restored data before the service starts. If that
# etcd has exited, prints the end of its log and exits with 22.
# Arguments: state directory, service, service user, data-dir, WAL directory or '', seconds, etcdctl command.
# lib/restore.sh shifts the first five arguments into variables, and sets `$new_data_dir`, which has the TLS
# files. restore-temporary-etcd.sh has written that etcd's port to `restore-port`, and its output to
# `restore-log`.

. lib/restore.sh
. lib/listens.sh
seconds=$1
shift
require_trusted_program "$1"

read -r port <"$state_dir/restore-port" || exit
is_listening "$port" || fail 22 "$(tail -c 8000 -- "$state_dir/restore-log")"
as_service_user timeout -k 1 "$((seconds + 5))" "$@" --endpoints="https://127.0.0.1:$port" --cacert="$new_data_dir/ca.pem" \
  --cert="$new_data_dir/certificate.pem" --key="$new_data_dir/key.pem" --command-timeout="${seconds}s" --write-out=json
