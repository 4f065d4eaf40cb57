# Writes files, all or none. Each is complete, has its owner and mode, and is synced next to its target before
# the first one is renamed.
# Arguments: PATH MODE OWNER:GROUP SIZE for each file. The contents follow each other on stdin.
# Exit codes: 21 PATH is a directory, 22 no parent, 23 a write failed, 24 short stdin, 25 a rename failed.

newline='
'
temp_files=''
set_temp_file() { temp_prefix=${1%/*}/.${1##*/}.etcd-deploy- temp_file=$temp_prefix$$; }
# shellcheck disable=SC2086 # one path a line
clean_up() { set -f; IFS=$newline; rm -f -- $temp_files; }
trap 'clean_up; exit 143' HUP INT TERM
# Ignore SIGPIPE, so that a closed SSH connection does not kill the script before it cleans up.
trap '' PIPE
fail() { echo "$2" >&2; clean_up; exit "$1"; }
. lib/path-checks.sh
. lib/durable.sh
. lib/with-group.sh

require_private_parents() { while [ $# -ge 4 ]; do require_private "${1%/*}/"; shift 4; done; }

write_temp_files() {
  while [ $# -ge 4 ]; do
    set_temp_file "$1"
    [ ! -d "$1" ] || fail 21 "$1"
    [ -d "${1%/*}/" ] || fail 22 "${1%/*}"
    temp_files=$temp_files$newline$temp_file
    # First delete any temporary files that killed attempts have left.
    { rm -f -- "$temp_prefix"* && head -c "$4" >"$temp_file"; } || fail 23 "$1"
    [ "$(wc -c <"$temp_file")" -eq "$4" ] || fail 24 "$1"
    { chown -- "$(owner_and_group "$3")" "$temp_file" && chmod -- "$2" "$temp_file"; } || fail 23 "$1"
    shift 4
  done
}
rename_into_place() {
  remaining=$#
  while [ "$remaining" -ge 4 ]; do
    set_temp_file "$1"
    set -- "$@" "$temp_file" "$1" && shift 4 && remaining=$((remaining - 4))
  done
  durable_rename "$@" || { clean_up; exit 25; }
}
require_private_parents "$@"
write_temp_files "$@"
# shellcheck disable=SC2086 # one path a line
( set -f; IFS=$newline; sync_paths $temp_files ) || fail 23 'sync'
# Ignore signals during the renames, so that an interruption cannot leave a key with the wrong certificate.
trap '' HUP INT TERM
rename_into_place "$@"
