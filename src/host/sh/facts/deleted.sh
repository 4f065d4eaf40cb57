# Prints `deleted PATH` if the member's database file is missing, or if its process uses a database or WAL that
# was deleted or replaced. A third field `rewritable` means that only the database file is affected, which a
# defragmentation writes again from the copy that etcd has open.
# Needs `$first_log`, the oldest WAL file or ''.

. lib/each-line.sh
. lib/has-open.sh
database=$data/member/snap/db deleted='' rewritable=''
# Look for deleted files among all that etcd has open. It may use other directories than the requested ones,
# as it does before a data move.
if [ "$pid" != 0 ] && { [ -z "$first_log" ] || ! has_open "$pid" "$database"; }; then
  # shellcheck disable=SC2012 # one process reads all links
  unlinked=$(ls -l "/proc/$pid/fd" 2>/dev/null | sed -nE 's,.* -> (/.*(/member/snap/db|\.wal)) \(deleted\)$,\1,p')
  # Ignore a deleted file if etcd also has a newer one open: etcd itself replaces its database and purges WAL
  # files while they are open.
  check_unlinked() {
    case $1 in
      *.wal) has_open "$pid" "/proc/$pid/root${1%/*}"/*.wal || { deleted=${1%/*}; false; } ;;
      *) has_open "$pid" "/proc/$pid/root$1" || deleted=$1 ;;
    esac
  }
  each_line "$unlinked" check_unlinked
fi
if [ -z "$deleted" ] && [ ! -e "$database" ] && [ -n "$first_log" ] && [ -d "$data/member" ]; then deleted=$database; fi
if [ -n "$deleted" ] && [ -n "$first_log" ] && [ "${deleted%/db}" -ef "$data/member/snap" ]; then
  # Report a lost database as rewritable only if etcd can start again, which needs either a raft snapshot or
  # the WAL from its first entry.
  case $first_log in */0000000000000000-*.wal) rewritable=rewritable ;; esac
  for file in "$data"/member/snap/*.snap; do [ ! -e "$file" ] || rewritable=rewritable; done
fi
[ -z "$deleted" ] || say deleted "$deleted" "$rewritable"
