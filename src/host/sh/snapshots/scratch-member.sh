# Runs etcd on a copy of a snapshot while heartbeats arrive on stdin. It listens only on Unix sockets in a
# directory that nobody else can enter. The first line of stdin is its certificate and key, in base64.
# Arguments: heartbeat timeout in seconds (after which everything is deleted), the directory, the snapshot,
# etcd, etcdctl, etcdutl or '', timeout per step in seconds, restore flags, `stored` or `new`, then the
# command prefix that runs a program in that directory as an unprivileged user.
#
# `stored` means an existing snapshot: it is copied, and its status is written to the file `facts`. `new`
# means one that this run has just taken and verified: it is hard-linked, which saves time and space.

. lib/scratch-directory.sh
. lib/scratch-etcd.sh
. lib/database-pages.sh
. lib/tool-error.sh
. lib/free-bytes.sh

silence=$1 folder=$2 snapshot=$3 etcd=$4 etcdctl=$5 tool=$6 seconds=$7 flags=$8 kind=$9
shift 9
here=/proc/self/cwd said=$folder/said
stop() { echo "$1"; exit 21; }
# `begin SECONDS COMMAND...` starts a command in the background. timeout(1) creates a process group, and must
# run first so that $! is that group's ID, because the env of uutils forks.
begin() {
  _most=$1
  shift
  # shellcheck disable=SC2086 # word splitting is intended
  {
    echo 1000 2>/dev/null >/proc/self/oom_score_adj
    exec timeout -k 1 "$_most" env -i PATH="$PATH" HOME=/ ETCDCTL_API=3 ETCD_UNSAFE_NO_FSYNC=true "$any_machine" $gently "$@"
  } </dev/null 2>"$said" 9>&- &
  scratch_group=$!
}
step() {
  begin "$seconds" "$@"
  wait "$scratch_group"
  _status=$? scratch_group=
  return $_status
}

IFS= read -r pair || exit 21
guard "${snapshot%/*}/"
[ -f "$snapshot" ] || stop "$snapshot is not there"
[ -s "$snapshot" ] || stop 'rejected: the file is empty'
open_scratch "$folder" 0700
# Require free space for the restored data and for the temporary etcd's WAL (128 MiB). An existing snapshot
# (`stored`) needs more: space for the copy of the snapshot, and space that must remain for the WAL of a real
# member on the same disk. A snapshot that this run has just taken (`new`) is not copied, and the backup has
# already checked the space for the real member's WAL.
size=$(($(stat -L -c %s -- "$snapshot") / 1048576))
if [ "$kind" = new ]; then need=$((size + 160)); else need=$((size * 2 + 256)); fi
free=$(free_bytes "$folder") || exit 23
free=$((free / 1048576))
[ "$free" -ge "$need" ] || stop "${folder%/*} has $free MiB free, and $need MiB are needed"
# etcd and its tools run as another user, so the certificate and snapshot are made world-readable. The parent
# directory keeps others out.
(
  umask 022
  mkdir -m 0700 -- "$folder/scratch" && printf %s "$pair" | base64 -d >"$folder/scratch/pair.pem" &&
    sed '/END CERTIFICATE/q' "$folder/scratch/pair.pem" >"$folder/scratch/ca.pem" &&
    if [ "$kind" = new ]; then chmod 0644 -- "$snapshot" && ln -- "$snapshot" "$folder/snapshot.db"
    else cat -- "$snapshot" >"$folder/snapshot.db"; fi
) || exit 23

gentle root
# Fall back to etcdctl if etcdutl is unusable: 3.4 has none, and before 3.6 etcdctl can restore snapshots too.
{ [ -n "$tool" ] && step "$@" "$tool" version >/dev/null; } || tool=$etcdctl
# shellcheck disable=SC2086 # word splitting is intended
step "$@" "$tool" snapshot restore /proc/self/fd/6 $flags --data-dir=$here/data >/dev/null || case $? in
  124 | 125 | 137) stop 'the restore ran out of time or memory' ;;
  126 | 127) stop "$(tool_error "$tool" $_status <"$said")" ;;
  *) stop "rejected: $(tool_error "$tool" $_status <"$said")" ;;
esac
if [ "$kind" = stored ]; then
  step "$@" "$tool" --write-out=json snapshot status /proc/self/fd/6 >"$folder/facts" || stop "rejected: $(tool_error "$tool" $_status <"$said")"
  database_pages "$folder/snapshot.db" >>"$folder/facts"
  : >"$folder/snapshot.db"
fi

# Limit the temporary etcd to six hours, so that it ends even if this script is killed.
begin 21600 "$@" "$etcd" --data-dir=$here/data --quota-backend-bytes=-1 --heartbeat-interval=10 --election-timeout=50 \
  --listen-peer-urls=unix://peer:0 --listen-client-urls=unixs://client:0 --advertise-client-urls=unixs://client:0 \
  --enable-grpc-gateway=false --client-cert-auth --cert-file=$here/pair.pem --key-file=$here/pair.pem \
  --trusted-ca-file=$here/ca.pem --max-txn-ops=4096 >/dev/null
deadline=$(($(date +%s) + seconds))
until grep -q -e 'serving client traffic' -e 'serving client requests' "$said"; do
  kill -0 "$scratch_group" 2>/dev/null || {
    wait "$scratch_group"
    _status=$? scratch_group=
    stop "rejected: $(tool_error "$etcd" $_status <"$said")"
  }
  [ "$(date +%s)" -lt $deadline ] || stop "etcd was not ready within $seconds s"
  sleep 0.05
done
hold_scratch "$silence"
