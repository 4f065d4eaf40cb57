# `database_revision FILE` prints the revision of the last change in a database that etcd has closed. It
# prints nothing and fails if the file is unreadable. `snapshot status` reports the same number, but reads the
# whole file. This reads one path of the tree: the rows of the bucket `key` are sorted by revision, and each
# name is 8 big-endian bytes, `_` and more (server/storage/mvcc/revision.go). For the offsets, see
# database-pages.sh.

. lib/database-pages.sh

# Prints the offset of the top page of the bucket `key`, the only bucket whose name has three letters.
db_find_key_bucket() {
  for db_page in "$@"; do
    db_offset=$((db_page * db_page_size))
    # shellcheck disable=SC2046 # numbers
    set -- $(db_read_numbers 2 $((db_offset + 8)) 4)
    [ "${1-}" = 2 ] || continue
    # shellcheck disable=SC2046
    set -- $(db_read_numbers 4 $((db_offset + 16)) $((16 * $2)))
    while [ $# -ge 4 ]; do
      db_offset=$((db_offset + 16))
      [ "$1,$3" != 1,3 ] || {
        db_root=$(db_read_numbers 8 $((db_offset + $2 + 3)) 8)
        # A small bucket has no root, and its page follows its header of 16 bytes.
        echo $((db_root == 0 ? db_offset + $2 + 19 : db_root * db_page_size))
        return
      }
      shift 4
    done
  done
  return 1
}
database_revision() (
  db_file=$1
  [ -f "$db_file" ] && db_page_size=$(db_read_numbers 4 24 4) || exit
  # shellcheck disable=SC2046
  db_offset=$(db_find_key_bucket $(database_pages "$db_file" quick | sed 1d | cut -f 1)) || exit
  # The depth is limited, because the pages of a damaged database may form a cycle.
  for _ in 1 2 3 4 5 6 7 8 9 10; do
    # shellcheck disable=SC2046
    set -- $(db_read_numbers 2 $((db_offset + 8)) 4)
    db_last_element=$((db_offset + 16 * ${2:-0}))
    case ${1-},${2-} in
      2,0) echo 0 && exit ;;
      1,[1-9]*) db_offset=$(($(db_read_numbers 8 $((db_last_element + 8)) 8) * db_page_size)) ;;
      2,*)
        db_position=$(db_read_numbers 4 $((db_last_element + 4)) 4)
        db_name=$(od -An -v -tx1 -j $((db_last_element + db_position)) -N 9 -- "$db_file" | tr -d ' \n')
        case $db_name in 0???????????????5f) echo $((0x${db_name%5f})) && exit ;; *) exit 1 ;; esac ;;
      *) exit 1 ;;
    esac
  done
  exit 1
)
