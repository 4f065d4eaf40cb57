# Lists the old data directories that earlier runs renamed and kept. Read-only.
# Arguments: the service's state directory, then the data directories whose old copies to list. The paths of
# earlier data moves, one per line in the state directory's file `data-folders`, are searched too.
#
# Prints these tab-separated rows for each old directory. The caller reads the cluster ID from the WAL, and
# the last revision from the pages and keys.
# - `folder BASE64-PATH KIB [shared]`: `shared` if another service has moved its data from or to that path
# - `log BASE64`: the first 160 bytes of the WAL, which hold the member ID and the cluster ID
# - `PAGE-SIZE BASE64-HEADER`, then `PAGE-NUMBER BASE64` for the list of buckets and each bucket's root page
# - `last HEX` for each of those pages: the first 9 bytes of the last key below that page. In the bucket
#   `key`, they are the newest revision (8 bytes) and `_`.

# `enter_no_symlinks` enters a directory, and `open_no_symlinks` opens a file as descriptor 7.
. lib/stored-file.sh
# `db_read_numbers SIZE OFFSET LENGTH` prints LENGTH bytes of `$db_file` as numbers of SIZE bytes each.
. lib/database-pages.sh

state_dir=$1
shift
require_private "$state_dir"
[ ! -f "$state_dir/data-folders" ] || while IFS= read -r directory; do set -- "$@" "$directory"; done <"$state_dir/data-folders"

# `print_last_key PAGE` prints, in hex, the first bytes of the last key in the B+tree whose root is that page.
# A bbolt page has its type (1 is a branch) and element count at byte 8, and 16-byte elements from byte 16.
print_last_key() {
  for _ in 1 2 3 4 5 6 7 8; do
    offset=$(($1 * db_page_size))
    # $1 becomes the page's type, and $2 its element count. `offset` then moves to the last element.
    # shellcheck disable=SC2046 # numbers
    set -- $(db_read_numbers 2 $((offset + 8)) 4)
    [ "${2-0}" -gt 0 ] || return 0
    offset=$((offset + 16 * $2))
    [ "$1" -eq 1 ] || break
    # Descend to the child page, whose number is at byte 8 of a branch element.
    set -- "$(db_read_numbers 8 $((offset + 8)) 8)"
  done
  # Byte 4 of a leaf element has the distance from the element to its key.
  offset=$((offset + $(db_read_numbers 4 $((offset + 4)) 4)))
  printf 'last\t%s\n' "$(od -An -v -tx1 -j $offset -N 9 -- "$db_file" | tr -d ' \n')"
}
describe_old_data() {
  enter_no_symlinks "$1" || return 0
  printf 'folder\t%s\t%s\t%s\n' "$(printf %s "$1" | base64 -w0)" "$(du -s -k -x . | cut -f 1)" "$2"
  for file in "$1"/wal/*.wal "$1"/*.wal; do
    open_no_symlinks "$file" || continue
    printf 'log\t%s\n' "$(head -c 160 <&7 | base64 -w0)"
    break
  done
  open_no_symlinks "$1/snap/db" && pages=$(database_pages /proc/self/fd/7) && [ -n "$pages" ] || return 0
  printf '%s\n' "$pages"
  db_file=/proc/self/fd/7 db_page_size=${pages%%[!0-9]*}
  for page in $(printf '%s\n' "$pages" | tail -n +2 | cut -f 1); do print_last_key "$page"; done
}

printf '%s\n' "$@" | sort -u | while IFS= read -r directory; do
  case $directory in /?*) ;; *) continue ;; esac
  shared=
  for other_list in "${state_dir%/*}"/*/data-folders; do
    [ "$other_list" = "$state_dir/data-folders" ] || ! grep -s -q -x -F -e "$directory" -- "$other_list" || shared=shared
  done
  # Invalid numbers in a corrupt database may abort the shell, so use a subshell.
  for old_dir in "$directory".removed-*Z "$directory".kept-*Z "$directory".moved-*Z; do
    [ ! -d "$old_dir" ] || (describe_old_data "$old_dir" "$shared") 2>/dev/null </dev/null
  done
done
exit 0
