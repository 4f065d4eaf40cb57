# Writes files, all or none. Each is complete, has its owner and mode, and is synced next to its target before
# the first one is renamed.
# Arguments: PATH MODE OWNER:GROUP SIZE for each file. The contents follow each other on stdin.

newline='
'
temps=''
temp_of() { stem=${1%/*}/.${1##*/}.etcd-deploy- temp=$stem$$; }
# shellcheck disable=SC2086 # one path a line
sweep() { set -f; IFS=$newline; rm -f -- $temps; }
trap 'sweep; exit 143' HUP INT TERM
# Ignore SIGPIPE, so that a closed SSH connection does not kill the script before it cleans up.
trap '' PIPE
stop() { echo "$2" >&2; sweep; exit "$1"; }
. lib/path-checks.sh
. lib/durable.sh
. lib/with-group.sh

guard_all() { while [ $# -ge 4 ]; do guard "${1%/*}/"; shift 4; done; }

stage() {
  while [ $# -ge 4 ]; do
    temp_of "$1"
    [ ! -d "$1" ] || stop 21 "$1"
    [ -d "${1%/*}/" ] || stop 22 "${1%/*}"
    temps=$temps$newline$temp
    # First delete any temporary files that killed attempts have left.
    { rm -f -- "$stem"* && head -c "$4" >"$temp"; } || stop 23 "$1"
    [ "$(wc -c <"$temp")" -eq "$4" ] || stop 24 "$1"
    { chown -- "$(with_group "$3")" "$temp" && chmod -- "$2" "$temp"; } || stop 23 "$1"
    shift 4
  done
}
commit() {
  left=$#
  while [ "$left" -ge 4 ]; do
    temp_of "$1"
    set -- "$@" "$temp" "$1" && shift 4 && left=$((left - 4))
  done
  durable_rename "$@" || { sweep; exit 25; }
}
guard_all "$@"
stage "$@"
# shellcheck disable=SC2086 # one path a line
( set -f; IFS=$newline; flush $temps ) || stop 23 'sync'
# Ignore signals during the renames, so that an interruption cannot leave a key with the wrong certificate.
trap '' HUP INT TERM
commit "$@"
