# Prints, writes or deletes the marker file with a member's health before its restart.
# Arguments: `read`, `write` (from stdin) or `delete`, and the file.

. lib/path-checks.sh
. lib/durable.sh
. lib/state-directory.sh
action=$1 file=$2 state=${2%/*}

case $action in
  read) [ ! -f "$file" ] || { guard "$state" && head -c 16384 -- "$file"; } ;;
  write) own_state "$state" && durable_write "$file" ;;
  delete) guard "$state" && durable_remove "$file" "$file.part" ;;
esac
