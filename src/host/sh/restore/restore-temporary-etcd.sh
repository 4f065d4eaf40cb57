# Runs a temporary etcd on restored data while heartbeats arrive on stdin. It serves clients only on a free
# port of 127.0.0.1, and accepts only the certificate stored with that data. Prints `ready` once it listens.
# Arguments: seconds without a heartbeat until it ends, state directory, service, service user, data-dir, WAL
# directory or '', etcd, then etcd's flags. lib/restore.sh shifts the arguments before etcd, and sets
# `$new_data_dir` and the prefix `$run_as`, which switches to the service user. Descriptor 9 is its lock.
# Writes the port to `restore-port` and etcd's output to `restore-log`. Exits with 22 if etcd does not start.

seconds=$1
shift
. lib/restore.sh
. lib/listens.sh
. lib/unsupported-arch.sh
require_trusted_program "$1"
lock_restore || exit

# Pick a free port from 20000 to 28999. That is below the kernel's ephemeral ports, so it cannot collide with
# outgoing connections.
while port=$(($(od -An -N2 -tu2 /dev/urandom) % 9000 + 20000)) && is_listening $port; do :; done
echo $port >"$state_dir/restore-port" || exit
for flag_prefix in '' peer-; do
  set -- "$@" "--${flag_prefix}cert-file=$new_data_dir/certificate.pem" "--${flag_prefix}key-file=$new_data_dir/key.pem" "--${flag_prefix}trusted-ca-file=$new_data_dir/ca.pem"
done
# shellcheck disable=SC2086 # word splitting is intended
setsid env -i PATH="$PATH" "$allow_arm64" $run_as "$@" --data-dir="$new_data_dir" ${wal_dir:+"--wal-dir=$new_wal_dir"} --client-cert-auth --peer-client-cert-auth \
  --listen-client-urls="https://127.0.0.1:$port" </dev/null >"$state_dir/restore-log" 2>&1 9>&- &
etcd_pid=$!
# Use SIGKILL: on SIGTERM a leader waits to transfer leadership. etcd has synced all acknowledged writes.
trap 'kill -s KILL -- $etcd_pid -$etcd_pid 2>/dev/null; wait $etcd_pid' EXIT
trap 'exit 143' HUP INT TERM PIPE
until is_listening $port; do
  kill -0 $etcd_pid 2>/dev/null || fail 22 "$(tail -c 1000 -- "$state_dir/restore-log")"
  sleep 0.02
done
echo ready
while heartbeat=$(exec 9>&-; exec timeout "$seconds" head -c 1) && [ -n "$heartbeat" ]; do :; done
