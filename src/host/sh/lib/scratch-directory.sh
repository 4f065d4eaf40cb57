# Functions for a temporary directory that is deleted once the runner stops sending heartbeats on stdin.
#
# `open_scratch FOLDER MODE [MARKERS]` creates it, and deletes it when the script ends. The process group
# $scratch_group is killed first. A lock marks the directory as in use, so unlocked leftovers of a power loss
# are deleted too.
# `hold_scratch SECONDS` prints `ready`, and returns when stdin ends or is silent for that long.

. lib/path-checks.sh
. lib/durable.sh
. lib/marked-directory.sh

scratch_group=
close_scratch() {
  trap '' HUP INT TERM
  [ -z "$scratch_group" ] || { kill -s KILL -- "-$scratch_group" "$scratch_group"; wait "$scratch_group"; } 2>/dev/null
  # Retry the deletion once, because a process that was just killed may still create a file in the directory.
  cd / && { durable_remove -r "$scratch_folder" 2>/dev/null || { sleep 1 && durable_remove -r "$scratch_folder"; }; } &&
    unmark_directory "${scratch_folder%/*}/"
}
open_scratch() {
  scratch_folder=$1 markers=${3-}
  guard "${1%/*}/"
  for _old in "${1%-*}"-*; do
    [ -d "$_old" ] || continue
    # shellcheck disable=SC2094 # the folder is opened only for its lock
    { flock -n 9 && durable_remove -r "$_old"; } 9<"$_old"
  done 2>/dev/null
  trap close_scratch EXIT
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
hold_scratch() {
  echo ready
  while _beat=$(exec 9>&-; exec timeout "$1" head -c 1) && [ -n "$_beat" ]; do :; done
}
