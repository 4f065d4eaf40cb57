# Functions for a temporary directory that exists as long as etcd-deploy sends heartbeats on stdin.
#
# `create_scratch_dir PATH MODE [MARKER-DIR]` creates the directory. When the script ends, it kills the
# process group `$scratch_group` and deletes the directory. A lock marks the directory as in use, so unlocked
# siblings are leftovers of a power loss, and are deleted. Later runs find them through MARKER-DIR.
# `wait_while_heartbeats SECONDS` prints `ready`, and returns when stdin ends or is silent for that long.
# The script exits with 23 if the directory cannot be created.

. lib/path-checks.sh
. lib/durable.sh
. lib/marked-directory.sh

scratch_group=
remove_scratch_dir() {
  trap '' HUP INT TERM
  [ -z "$scratch_group" ] || { kill -s KILL -- "-$scratch_group" "$scratch_group"; wait "$scratch_group"; } 2>/dev/null
  # Retry the deletion once, because a process that was just killed may still create a file in the directory.
  cd / && { durable_remove -r "$scratch_dir" 2>/dev/null || { sleep 1 && durable_remove -r "$scratch_dir"; }; } &&
    unmark_directory "${scratch_dir%/*}/"
}
create_scratch_dir() {
  scratch_dir=$1 marker_dir=${3-}
  require_private "${1%/*}/"
  for _old in "${1%-*}"-*; do
    [ -d "$_old" ] || continue
    # shellcheck disable=SC2094 # the directory is opened only for its lock
    { flock -n 9 && durable_remove -r "$_old"; } 9<"$_old"
  done 2>/dev/null
  trap remove_scratch_dir EXIT
  trap 'exit 143' HUP INT TERM
  trap '' PIPE
  mark_directory "${1%/*}/"
  # Retry, because another run may delete the new directory as a leftover before it is locked.
  for _try in 1 2 3; do
    mkdir -m "$2" -- "$1" || exit 23
    ! { command exec 9<"$1" && flock 9 && [ -d "$1" ]; } || return 0
  done
  exit 23
}
wait_while_heartbeats() {
  echo ready
  while _heartbeat=$(exec 9>&-; exec timeout "$1" head -c 1) && [ -n "$_heartbeat" ]; do :; done
}
