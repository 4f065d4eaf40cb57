# Runs a temporary etcd on restored data while heartbeats arrive on stdin. It serves clients only on a free
# port of 127.0.0.1, and accepts only the certificate that was stored with that data.
# Arguments: seconds without a heartbeat until it ends, state directory, service, service user, data-dir, WAL
# directory or '', etcd, then etcd's flags.

seconds=$1
shift
. lib/restore.sh
. lib/listens.sh
. lib/unsupported-arch.sh
trust "$1"
take_turn || exit

# Pick a free port from 20000 to 28999. That is below the kernel's ephemeral ports, so it cannot collide with
# outgoing connections.
while port=$(($(od -An -N2 -tu2 /dev/urandom) % 9000 + 20000)) && listens $port; do :; done
echo $port >"$state/restore-port" || exit
for side in '' peer-; do
  set -- "$@" "--${side}cert-file=$new/certificate.pem" "--${side}key-file=$new/key.pem" "--${side}trusted-ca-file=$new/ca.pem"
done
# shellcheck disable=SC2086 # word splitting is intended
setsid env -i PATH="$PATH" "$any_machine" $as "$@" --data-dir="$new" ${log:+"--wal-dir=$new_log"} --client-cert-auth --peer-client-cert-auth \
  --listen-client-urls="https://127.0.0.1:$port" </dev/null >"$state/restore-log" 2>&1 9>&- &
etcd=$!
# Use SIGKILL, because on SIGTERM a leader waits to transfer leadership. etcd has synced all acknowledged
# writes.
trap 'kill -s KILL -- $etcd -$etcd 2>/dev/null; wait $etcd' EXIT
trap 'exit 143' HUP INT TERM PIPE
until listens $port; do
  kill -0 $etcd 2>/dev/null || stop 22 "$(tail -c 1000 -- "$state/restore-log")"
  sleep 0.02
done
echo ready
while beat=$(exec 9>&-; exec timeout "$seconds" head -c 1) && [ -n "$beat" ]; do :; done
