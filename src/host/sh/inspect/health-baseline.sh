# Prints, writes or deletes the file that records a member's health before its restart, for later comparison.
# Arguments: `read`, `write` (from stdin) or `delete`, and the file.

. lib/path-checks.sh
. lib/durable.sh
. lib/state-directory.sh
action=$1 file=$2 state_dir=${2%/*}

case $action in
  read) [ ! -f "$file" ] || { require_private "$state_dir" && head -c 16384 -- "$file"; } ;;
  write) make_state_dir "$state_dir" && durable_write "$file" ;;
  delete) require_private "$state_dir" && durable_remove "$file" "$file.part" ;;
esac
