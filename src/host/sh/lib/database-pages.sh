# `database_pages FILE` prints a consistent excerpt of an etcd database, even while etcd writes to it, or
# nothing if that fails. The first line has the page size and the newer of the two headers in base64. Each
# further line has a page number and the page in base64.
#
# The excerpt has the pages that lead to the buckets, and the first page of each bucket, which holds all rows
# of a small bucket. Free pages hold stale rows, and are never read. The format is that of go.etcd.io/bbolt
# (page.go, bucket.go, db.go), in the machine's byte order.
#
# `database_pages FILE quick` prints only the pages that lead to the buckets, including inline buckets, in one
# pass. That also works on a busy database. A page may then be newer than the header, but never older.
# The byte offsets used here: a page has its type at 8, element count at 10, overflow count at 12, and
# elements of 16 bytes from 16. A branch element ends with its child page. A leaf element has four numbers:
# flags (1 for a bucket), key position, key size and value size. A header has the page size at 24, root page
# at 32, and transaction ID at 64.

# `db_read_numbers SIZE OFFSET LENGTH` prints a range of the file as numbers of SIZE bytes each.
db_read_numbers() { od -An -v -w16 -t "u$1" -j "$2" -N "$3" -- "$db_file" 2>/dev/null; }
db_print_page() {
  db_pages_read=$((db_pages_read + 1))
  # Stop after 100 pages, because the pages of a damaged database may form a cycle.
  [ "$db_pages_read" -le 100 ] || return 1
  # Also print up to three overflow pages, which hold rows that are too long for one page.
  db_overflow=$(db_read_numbers 4 $(($1 * db_page_size + 12)) 4)
  [ "$((db_overflow))" -le 3 ] || db_overflow=3
  printf '%s\t' "$1"
  dd if="$db_file" iflag=fullblock bs="$db_page_size" skip="$1" count=$((db_overflow + 1)) 2>/dev/null | base64 -w0
  echo
}
# Prints a page of the bucket tree, and the pages below it. Page type 1 is a branch, and type 2 is a leaf.
db_print_tree() {
  db_print_page "$1" || return
  db_offset=$(($1 * db_page_size))
  # shellcheck disable=SC2046 # numbers
  set -- $(db_read_numbers 2 $((db_offset + 8)) 4)
  case ${1-} in
    1)
      # shellcheck disable=SC2046
      set -- $(db_read_numbers 8 $((db_offset + 16)) $((16 * $2)))
      while [ $# -ge 2 ]; do
        db_print_tree "$2" || return
        shift 2
      done ;;
    2)
      [ -z "$db_quick" ] || return 0
      db_offset=$((db_offset + 16))
      # shellcheck disable=SC2046
      set -- $(db_read_numbers 4 $db_offset $((16 * $2)))
      while [ $# -ge 4 ]; do
        if [ "$1" -eq 1 ]; then
          db_root=$(db_read_numbers 8 $((db_offset + $2 + $3)) 8)
          # Skip a bucket whose root page is 0: it is stored inline, in the page that was just printed.
          [ "$((db_root))" -eq 0 ] || db_print_page "$((db_root))" || return
        fi
        db_offset=$((db_offset + 16))
        shift 4
      done ;;
    *) return 1 ;;
  esac
}
# Sets $db_header and $db_txid to the offset and the transaction ID of the newer header.
db_find_newest_header() {
  db_txid_0=$(db_read_numbers 8 64 8) db_txid_1=$(db_read_numbers 8 $((db_page_size + 64)) 8)
  if [ "$((db_txid_0))" -gt "$((db_txid_1))" ]; then db_header=0 db_txid=$((db_txid_0)); else db_header=$db_page_size db_txid=$((db_txid_1)); fi
}
database_pages() {
  db_file=$1 db_quick=${2-} db_tries=0
  [ -f "$db_file" ] || return 0
  db_page_size=$(db_read_numbers 4 24 4)
  db_page_size=$((db_page_size))
  case $db_page_size in 4096 | 8192 | 16384 | 32768 | 65536) ;; *) return 0 ;; esac
  db_find_newest_header
  while [ $db_tries -lt 20 ]; do
    db_tries=$((db_tries + 1)) db_txid_before=$db_txid db_pages_read=0
    db_excerpt=$(
      printf '%s\t' "$db_page_size"
      tail -c +$((db_header + 17)) -- "$db_file" | head -c 64 | base64 -w0
      echo
      db_root=$(db_read_numbers 8 $((db_header + 32)) 8)
      db_print_tree $((db_root))
    ) || return 0
    # Retry if the database header changed during the read. Otherwise the excerpt is consistent, because only
    # a later transaction reuses freed pages.
    [ -n "$db_quick" ] || db_find_newest_header
    [ "$db_txid" -ne "$db_txid_before" ] || { printf '%s\n' "$db_excerpt"; return 0; }
  done
}
