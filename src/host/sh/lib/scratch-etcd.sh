# Functions that start a temporary etcd on a host where the real member may be running. To protect that
# member, the temporary etcd has the lowest CPU and disk priority, and is killed first if memory runs out. It
# runs as the service user. Its data is thrown away, so fsync is disabled. ETCD_UNSAFE_NO_FSYNC is used
# instead of the flag, because releases before 3.4.14 would exit on the unknown flag.
#
# `set_scratch_prefixes USER` sets the command prefixes `$low_priority` and `$run_as`. It fails if the host
# cannot switch to that user.
# `start_scratch_etcd SECONDS LOG ETCD FLAG...` starts etcd for at most SECONDS on a free port of 127.0.0.1,
# with its output in LOG. It sets $scratch_pid to etcd's process group ID and $url to its client URL. The
# caller must check that etcd is running. timeout(1) creates the process group, so it must come before env(1)
# in the command: the env of uutils coreutils forks, and $! would then not be the group's ID.

. lib/listens.sh
. lib/as-user.sh
. lib/unsupported-arch.sh
set_scratch_prefixes() {
  set_run_as "$1" || return
  low_priority='nice -n 19'
  ! command -v ionice >/dev/null || low_priority="$low_priority ionice -c 3"
}
start_scratch_etcd() {
  _seconds=$1 _log_file=$2
  shift 2
  _tries=0
  while :; do
    port=$(($(od -An -N2 -tu2 /dev/urandom) % 28000 + 33000))
    ! is_listening $port || continue
    url=https://127.0.0.1:$port
    # shellcheck disable=SC2086 # word splitting is intended
    {
      echo 1000 2>/dev/null >/proc/self/oom_score_adj
      exec timeout -k 1 "$_seconds" env -i PATH="$PATH" ETCD_UNSAFE_NO_FSYNC=true "$allow_arm64" $low_priority $run_as "$@" \
        --listen-client-urls="$url" --advertise-client-urls="$url" --client-cert-auth --heartbeat-interval=10 --election-timeout=50
    } </dev/null >"$_log_file" 2>&1 &
    scratch_pid=$!
    _waited=0
    # Wait until etcd listens. Test the log file first, because that is cheaper than testing the port.
    while ! { [ -s "$_log_file" ] && is_listening $port; } && kill -0 $scratch_pid 2>/dev/null && [ $_waited -lt 500 ]; do _waited=$((_waited + 1)); sleep 0.02; done
    kill -0 $scratch_pid 2>/dev/null && is_listening $port && return
    _tries=$((_tries + 1))
    # Retry if another process has taken the port. That is safe: etcd listens before it touches its data.
    [ $_tries -lt 3 ] && grep -q 'address already in use' "$_log_file" || return
    wait $scratch_pid
  done
}
