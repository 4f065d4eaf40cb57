# `database_pages FILE` prints a consistent excerpt of an etcd database, even while etcd writes to it, or
# nothing if that fails. The first line has the page size and the newer of the two headers in base64. Each
# further line has a page number and the page in base64.
#
# The excerpt has the pages that lead to the buckets, and the first page of each bucket, which is all of a
# small one. Free pages hold stale rows, and are never read. The format is that of go.etcd.io/bbolt (page.go,
# bucket.go, db.go), in the machine's byte order.
#
# `database_pages FILE quick` prints only the pages that lead to the buckets, including inline buckets, in one
# pass. That also works on a busy database. A page may then be from a later transaction, but never an earlier
# one.

# `db_numbers SIZE OFFSET LENGTH` prints a range of the file as numbers of SIZE bytes each.
db_numbers() { od -An -v -w16 -t "u$1" -j "$2" -N "$3" -- "$db_file" 2>/dev/null; }
db_page() {
  db_count=$((db_count + 1))
  # Stop after 100 pages, because the pages of a damaged database may form a cycle.
  [ "$db_count" -le 100 ] || return 1
  # Also print up to three overflow pages, which hold rows that are too long for one page.
  db_more=$(db_numbers 4 $(($1 * db_size + 12)) 4)
  [ "$((db_more))" -le 3 ] || db_more=3
  printf '%s\t' "$1"
  dd if="$db_file" iflag=fullblock bs="$db_size" skip="$1" count=$((db_more + 1)) 2>/dev/null | base64 -w0
  echo
}
# Prints a page of the bucket tree, and the pages below it.
db_walk() {
  db_page "$1" || return
  db_at=$(($1 * db_size))
  # shellcheck disable=SC2046 # numbers
  set -- $(db_numbers 2 $((db_at + 8)) 4)
  case ${1-} in
    1)
      # shellcheck disable=SC2046
      set -- $(db_numbers 8 $((db_at + 16)) $((16 * $2)))
      while [ $# -ge 2 ]; do
        db_walk "$2" || return
        shift 2
      done ;;
    2)
      [ -z "$db_quick" ] || return 0
      db_at=$((db_at + 16))
      # shellcheck disable=SC2046
      set -- $(db_numbers 4 $db_at $((16 * $2)))
      while [ $# -ge 4 ]; do
        if [ "$1" -eq 1 ]; then
          db_root=$(db_numbers 8 $((db_at + $2 + $3)) 8)
          # Skip a bucket whose root page is 0: it is stored inline, in the page that was just printed.
          [ "$((db_root))" -eq 0 ] || db_page "$((db_root))" || return
        fi
        db_at=$((db_at + 16))
        shift 4
      done ;;
    *) return 1 ;;
  esac
}
# Sets $db_header and $db_change to the offset and the transaction ID of the newer header.
db_newest() {
  db_first=$(db_numbers 8 64 8) db_second=$(db_numbers 8 $((db_size + 64)) 8)
  if [ "$((db_first))" -gt "$((db_second))" ]; then db_header=0 db_change=$((db_first)); else db_header=$db_size db_change=$((db_second)); fi
}
database_pages() {
  db_file=$1 db_quick=${2-} db_tries=0
  [ -f "$db_file" ] || return 0
  db_size=$(db_numbers 4 24 4)
  db_size=$((db_size))
  case $db_size in 4096 | 8192 | 16384 | 32768 | 65536) ;; *) return 0 ;; esac
  db_newest
  while [ $db_tries -lt 20 ]; do
    db_tries=$((db_tries + 1)) db_seen=$db_change db_count=0
    db_found=$(
      printf '%s\t' "$db_size"
      tail -c +$((db_header + 17)) -- "$db_file" | head -c 64 | base64 -w0
      echo
      db_root=$(db_numbers 8 $((db_header + 32)) 8)
      db_walk $((db_root))
    ) || return 0
    # Retry if the database header changed during the read. Otherwise the excerpt is consistent, because only
    # a later transaction reuses freed pages.
    [ -n "$db_quick" ] || db_newest
    [ "$db_change" -ne "$db_seen" ] || { printf '%s\n' "$db_found"; return 0; }
  done
}
