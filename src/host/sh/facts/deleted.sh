# Prints `deleted PATH` if the member's database file is missing, or if its process uses a database or WAL
# that was deleted or replaced. A third field `rewritable` means that only the database file is affected, and
# that a defragmentation would recreate it from the copy that etcd has open.
# Needs `$pid`, `$data_dir`, and `$oldest_wal`, which is the oldest WAL file or ''.

. lib/each-line.sh
. lib/has-open.sh
database=$data_dir/member/snap/db deleted='' rewritable=''
# Search all of etcd's open files: before a data move, etcd does not yet use the requested directories.
if [ "$pid" != 0 ] && { [ -z "$oldest_wal" ] || ! has_file_open "$pid" "$database"; }; then
  # shellcheck disable=SC2012 # one process reads all links
  unlinked=$(ls -l "/proc/$pid/fd" 2>/dev/null | sed -nE 's,.* -> (/.*(/member/snap/db|\.wal)) \(deleted\)$,\1,p')
  # Ignore a deleted file if etcd also has a newer one open: etcd itself replaces its database and purges WAL
  # files while they are open.
  check_unlinked() {
    case $1 in
      *.wal) has_file_open "$pid" "/proc/$pid/root${1%/*}"/*.wal || { deleted=${1%/*}; false; } ;;
      *) has_file_open "$pid" "/proc/$pid/root$1" || deleted=$1 ;;
    esac
  }
  each_line "$unlinked" check_unlinked
fi
if [ -z "$deleted" ] && [ ! -e "$database" ] && [ -n "$oldest_wal" ] && [ -d "$data_dir/member" ]; then deleted=$database; fi
if [ -n "$deleted" ] && [ -n "$oldest_wal" ] && [ "${deleted%/db}" -ef "$data_dir/member/snap" ]; then
  # Report a lost database as rewritable only if etcd can start again, which needs either a raft snapshot or
  # the WAL from its first entry.
  case $oldest_wal in */0000000000000000-*.wal) rewritable=rewritable ;; esac
  for file in "$data_dir"/member/snap/*.snap; do [ ! -e "$file" ] || rewritable=rewritable; done
fi
[ -z "$deleted" ] || print_row deleted "$deleted" "$rewritable"
