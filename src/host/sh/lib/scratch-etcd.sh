# Functions that start a temporary etcd next to the real one. It runs as the service user with the lowest CPU
# and disk priority, and is killed first if memory runs out. Its data is thrown away, so fsync is off. That is
# set by variable, because releases before 3.4.14 would exit on the unknown flag.
#
# `gentle USER` sets the command prefixes $gently and $as. Fails if the host cannot switch to that user.
# `start_scratch SECONDS LOG ETCD FLAG...` starts etcd for at most SECONDS on a free port of 127.0.0.1, with
# its output in LOG. Sets $scratch_etcd to its process group and $url to its client URL. The caller must check
# that it runs. timeout(1), which makes that group, comes first, because env of uutils forks.

. lib/listens.sh
. lib/as-user.sh
. lib/unsupported-arch.sh
gentle() {
  as_user "$1" || return
  gently='nice -n 19'
  ! command -v ionice >/dev/null || gently="$gently ionice -c 3"
}
start_scratch() {
  _seconds=$1 _said=$2
  shift 2
  _tries=0
  while :; do
    port=$(($(od -An -N2 -tu2 /dev/urandom) % 28000 + 33000))
    ! listens $port || continue
    url=https://127.0.0.1:$port
    # shellcheck disable=SC2086 # word splitting is intended
    {
      echo 1000 2>/dev/null >/proc/self/oom_score_adj
      exec timeout -k 1 "$_seconds" env -i PATH="$PATH" ETCD_UNSAFE_NO_FSYNC=true "$any_machine" $gently $as "$@" --listen-client-urls="$url" --advertise-client-urls="$url" \
        --client-cert-auth --heartbeat-interval=10 --election-timeout=50
    } </dev/null >"$_said" 2>&1 &
    scratch_etcd=$!
    _waited=0
    # Wait until etcd listens. Check the port only once etcd has logged something, because that test is
    # cheaper.
    while ! { [ -s "$_said" ] && listens $port; } && kill -0 $scratch_etcd 2>/dev/null && [ $_waited -lt 500 ]; do _waited=$((_waited + 1)); sleep 0.02; done
    kill -0 $scratch_etcd 2>/dev/null && listens $port && return
    _tries=$((_tries + 1))
    # Retry on another port if some process has taken this one. That is safe: etcd listens before it touches
    # its data.
    [ $_tries -lt 3 ] && grep -q 'address already in use' "$_said" || return
    wait $scratch_etcd
  done
}
