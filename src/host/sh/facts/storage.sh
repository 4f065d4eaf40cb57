# Prints `storage INODES FREE-INODES FREE-BLOCKS BLOCK-SIZE BLOCKS` for each directory in "$@", and then
# the mountinfo line of each mount in `$mount_ids` (facts/mount-of.sh).

stat -f -c '%c %d %a %S %b' -- "$@" 2>/dev/null | while IFS= read -r line; do print_row storage "$line"; done
[ -z "$mount_ids" ] || grep -E "^($mount_ids) " /proc/self/mountinfo 2>/dev/null |
  while IFS= read -r line; do print_row mountinfo "$line"; done
