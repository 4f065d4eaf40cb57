# Runs etcd on a copy of a snapshot while heartbeats arrive on stdin. It listens only on Unix sockets in a
# directory that nobody else can enter. The first line of stdin is its certificate and key, in base64.
# Prints `ready` once etcd serves. Otherwise exits with 23 for a file error, or prints the reason and exits
# with 21. The reason begins with `rejected:` if etcd refuses the snapshot itself.
# Arguments: heartbeat timeout in seconds (after which everything is deleted), the directory, the snapshot,
# etcd, etcdctl, etcdutl or '', timeout per step in seconds, restore flags, the kind of snapshot, then a
# command prefix. That prefix runs a program unprivileged in DIRECTORY/scratch, with the snapshot as fd 6.
#
# A `stored` snapshot is the user's file, and is copied because its mode must not change. A `temporary` one is
# this run's copy, and a `new` one was just taken and verified. Those two are hard-linked, to save time and
# space. Unless the snapshot is `new`, its status and some database pages are written to the file `facts`.

. lib/scratch-directory.sh
. lib/scratch-etcd.sh
. lib/database-pages.sh
. lib/tool-error.sh
. lib/free-bytes.sh

heartbeat_timeout=$1 directory=$2 snapshot=$3 etcd=$4 etcdctl=$5 restore_tool=$6 seconds=$7 flags=$8 kind=$9
shift 9
work_dir=/proc/self/cwd log_file=$directory/said
fail() { echo "$1"; exit 21; }
# Takes SECONDS COMMAND, and sets `$scratch_group`. timeout(1) creates a process group, and must run first so
# that $! is that group's ID, because the env of uutils forks. Descriptor 9 is the lock on the directory.
start_in_background() {
  _time_limit=$1
  shift
  # shellcheck disable=SC2086 # word splitting is intended
  {
    echo 1000 2>/dev/null >/proc/self/oom_score_adj
    exec timeout -k 1 "$_time_limit" env -i PATH="$PATH" HOME=/ ETCDCTL_API=3 ETCD_UNSAFE_NO_FSYNC=true "$allow_arm64" $low_priority "$@"
  } </dev/null 2>"$log_file" 9>&- &
  scratch_group=$!
}
run_step() {
  start_in_background "$seconds" "$@"
  wait "$scratch_group"
  _status=$? scratch_group=
  return $_status
}

IFS= read -r key_pair || exit 21
require_private "${snapshot%/*}/"
[ -f "$snapshot" ] || fail "$snapshot is not there"
[ -s "$snapshot" ] || fail 'rejected: the file is empty'
create_scratch_dir "$directory" 0700
# The plan has checked the space, but the disk may have filled since. Require space for the restored data, the
# temporary etcd's WAL (128 MiB), and any copy.
size=$(($(stat -L -c %s -- "$snapshot") / 1048576))
if [ "$kind" = stored ]; then needed_mib=$((size * 2 + 160)); else needed_mib=$((size + 160)); fi
free=$(free_bytes "$directory") || exit 23
free=$((free / 1048576))
[ "$free" -ge "$needed_mib" ] || fail "${directory%/*} has $free MiB free, and $needed_mib MiB are needed"
# etcd and its tools run as another user, so the certificate and snapshot are made world-readable. The parent
# directory keeps others out.
(
  umask 022
  mkdir -m 0700 -- "$directory/scratch" && printf %s "$key_pair" | base64 -d >"$directory/scratch/pair.pem" &&
    sed '/END CERTIFICATE/q' "$directory/scratch/pair.pem" >"$directory/scratch/ca.pem" &&
    if [ "$kind" != stored ]; then chmod 0644 -- "$snapshot" && ln -- "$snapshot" "$directory/snapshot.db"
    else cat -- "$snapshot" >"$directory/snapshot.db"; fi
) || exit 23

# This sets `$low_priority`. The user is root here, because the command prefix switches users.
set_scratch_prefixes root
# Fall back to etcdctl if etcdutl is unusable: 3.4 has none, and before 3.6 etcdctl can restore snapshots too.
{ [ -n "$restore_tool" ] && run_step "$@" "$restore_tool" version >/dev/null; } || restore_tool=$etcdctl
# shellcheck disable=SC2086 # word splitting is intended
run_step "$@" "$restore_tool" snapshot restore /proc/self/fd/6 $flags --data-dir=$work_dir/data >/dev/null || case $? in
  124 | 125 | 137) fail 'the restore ran out of time or memory' ;;
  126 | 127) fail "$(tool_error "$restore_tool" $_status <"$log_file")" ;;
  *) fail "rejected: $(tool_error "$restore_tool" $_status <"$log_file")" ;;
esac
if [ "$kind" != new ]; then
  run_step "$@" "$restore_tool" --write-out=json snapshot status /proc/self/fd/6 >"$directory/facts" ||
    fail "rejected: $(tool_error "$restore_tool" $_status <"$log_file")"
  database_pages "$directory/snapshot.db" >>"$directory/facts"
fi
[ "$kind" != stored ] || : >"$directory/snapshot.db"

# Limit the temporary etcd to six hours, so that it ends even if this script is killed.
start_in_background 21600 "$@" "$etcd" --data-dir=$work_dir/data --quota-backend-bytes=-1 --heartbeat-interval=10 --election-timeout=50 \
  --listen-peer-urls=unix://peer:0 --listen-client-urls=unixs://client:0 --advertise-client-urls=unixs://client:0 \
  --enable-grpc-gateway=false --client-cert-auth --cert-file=$work_dir/pair.pem --key-file=$work_dir/pair.pem \
  --trusted-ca-file=$work_dir/ca.pem --max-txn-ops=4096 >/dev/null
deadline=$(($(date +%s) + seconds))
until grep -q -e 'serving client traffic' -e 'serving client requests' "$log_file"; do
  kill -0 "$scratch_group" 2>/dev/null || {
    wait "$scratch_group"
    _status=$? scratch_group=
    fail "rejected: $(tool_error "$etcd" $_status <"$log_file")"
  }
  [ "$(date +%s)" -lt $deadline ] || fail "etcd was not ready within $seconds s"
  sleep 0.05
done
wait_while_heartbeats "$heartbeat_timeout"
