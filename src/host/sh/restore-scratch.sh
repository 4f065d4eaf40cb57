# Restores a snapshot in its folder, starts etcd on it, and prints the result of `endpoint hashkv`. Always
# cleans up, even if the run dies.
# Arguments: folder with snapshot.db, the tool that restores it, etcd, etcdctl, service user, CA, certificate
# and key on the host, revision to hash (0: the newest), revision to compact to first (0: none), seconds for
# each step, then the words that run a program with the rights of a found member (as-member.sh), if any.
# Exit codes: 21 the test could not run, 22 etcd rejects the snapshot.

. lib/private-way.sh

folder=$1 tool=$2 etcd=$3 etcdctl=$4 user=$5 ca=$6 cert=$7 key=$8
shift 8
revision=$1 compact=$2 seconds=$3
shift 3
snapshot=$folder/snapshot.db data=$folder/scratch/data any_name=
# The certificate of a found member need not be valid for 127.0.0.1.
[ $# -eq 0 ] || snapshot=/proc/self/fd/6 data=/proc/self/cwd/data any_name=--insecure-skip-tls-verify
guard "$folder"
scratch=$folder/scratch
scratch_etcd=
sweep() {
  # The folder is removed last, because a running process would write into it.
  [ -z "$scratch_etcd" ] || { kill "$scratch_etcd" 2>/dev/null; wait "$scratch_etcd" 2>/dev/null; }
  cd / && rm -rf -- "$scratch" "$folder/said" "$folder/refused"
}
trap 'sweep; exit 143' HUP INT TERM
trap '' PIPE
stop() { echo "$2" >&2; sweep; exit "$1"; }
# A stack trace would push the message before it out of the excerpt.
last_words() { sed 's/,"stacktrace":".*/}/' "$said" | tail -c 2000; }
. lib/scratch-etcd.sh

{ rm -rf -- "$scratch" && mkdir -m 0700 -- "$scratch" && cd -- "$scratch"; } || stop 21 "cannot create $scratch"
gentle "$user" || stop 21 'the host has neither setpriv nor runuser'
said=$folder/said
# The service user gets the files only when root has finished writing them.
# shellcheck disable=SC2086 # word splitting is intended
env -i PATH="$PATH" ETCDCTL_API=3 timeout -k 1 "$seconds" $gently "$@" "$tool" snapshot restore "$snapshot" --data-dir="$data" \
  </dev/null >"$said" 2>&1 &
scratch_etcd=$!
wait $scratch_etcd || stop 22 "$(last_words)"
scratch_etcd=
[ $# -gt 0 ] || chown -R -- "$user:" "$scratch" || stop 21 "cannot make $user the owner of $scratch"
# /proc/self/cwd is needed because the service user cannot traverse the parents, and etcd makes paths
# absolute.
start_scratch "$((3 * seconds))" "$said" "$@" "$etcd" --data-dir=/proc/self/cwd/data --quota-backend-bytes=-1 \
  --cert-file="$cert" --key-file="$key" --trusted-ca-file="$ca" --listen-peer-urls=https://127.0.0.1:0 \
  --peer-cert-file="$cert" --peer-key-file="$key" --peer-trusted-ca-file="$ca" --peer-client-cert-auth

ask() {
  _most=$1
  shift
  # shellcheck disable=SC2086 # word splitting is intended
  env -i PATH="$PATH" HOME=/ ETCDCTL_API=3 timeout -k 1 "$_most" $gently $as "$@" $any_name --endpoints="$url" --cacert="$ca" --cert="$cert" \
    --key="$key" --dial-timeout=5s --command-timeout="${_most}s" --write-out=json </dev/null
}
# etcd reads all keys before it answers. Its time limit ends this loop.
while kill -0 $scratch_etcd 2>/dev/null && ! ask 5 "$@" "$etcdctl" endpoint status >/dev/null 2>&1; do sleep 0.1; done
kill -0 $scratch_etcd 2>/dev/null || stop 22 "$(last_words)"
# A hash covers what the last compaction left. The command fails harmlessly if that was already done.
[ "$compact" = 0 ] || ask "$seconds" "$@" "$etcdctl" compact "$compact" >/dev/null 2>&1
ask "$seconds" "$@" "$etcdctl" endpoint hashkv --rev="$revision" 2>"$folder/refused" || stop 21 "$(tail -c 2000 -- "$folder/refused")"
sweep
exit 0
