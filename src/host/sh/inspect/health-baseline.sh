# Prints, writes or deletes the marker file with a member's health before its restart.
# Arguments: `read`, `write` (from stdin) or `delete`, and the file.

. lib/private-way.sh
. lib/own-state.sh
action=$1 file=$2 state=${2%/*}

case $action in
  read) [ ! -f "$file" ] || { guard "$state" && head -c 16384 -- "$file"; } ;;
  write) own_state "$state" && cat >"$file.part" && sync -- "$file.part" && mv -f -T -- "$file.part" "$file" && sync -- "$state" ;;
  delete) guard "$state" && rm -f -- "$file" "$file.part" ;;
esac
