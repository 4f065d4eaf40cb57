# Lists the old data directories that earlier runs renamed and kept. Read-only. Each begins with the row
# `folder PATH KIB`, which ends with `shared` if another service has moved its data from or to that path.
# These rows may follow: `log HEAD` with the start of the WAL, database pages, and `last KEY` in hex for each
# bucket.
# Arguments: the service's state directory, then the data directories whose old copies to list. The paths of
# earlier data moves are searched too.

. lib/stored-file.sh
. lib/database-pages.sh

state=$1
shift
guard "$state"
[ ! -f "$state/data-folders" ] || while IFS= read -r folder; do set -- "$@" "$folder"; done <"$state/data-folders"

# `last_key PAGE` prints the first bytes of the last key in the B+tree whose root is that page.
last_key() {
  for _ in 1 2 3 4 5 6 7 8; do
    at=$(($1 * db_size))
    # shellcheck disable=SC2046 # numbers
    set -- $(db_numbers 2 $((at + 8)) 4)
    [ "${2-0}" -gt 0 ] || return 0
    at=$((at + 16 * $2))
    [ "$1" -eq 1 ] || break
    set -- "$(db_numbers 8 $((at + 8)) 8)"
  done
  at=$((at + $(db_numbers 4 $((at + 4)) 4)))
  printf 'last\t%s\n' "$(od -An -v -tx1 -j $at -N 9 -- "$db_file" | tr -d ' \n')"
}
describe() {
  enter_plain "$1" || return 0
  printf 'folder\t%s\t%s\t%s\n' "$(printf %s "$1" | base64 -w0)" "$(du -s -k -x . | cut -f 1)" "$2"
  for file in "$1"/wal/*.wal "$1"/*.wal; do
    open_plain "$file" || continue
    printf 'log\t%s\n' "$(head -c 160 <&7 | base64 -w0)"
    break
  done
  open_plain "$1/snap/db" && pages=$(database_pages /proc/self/fd/7) && [ -n "$pages" ] || return 0
  printf '%s\n' "$pages"
  db_file=/proc/self/fd/7 db_size=${pages%%[!0-9]*}
  for page in $(printf '%s\n' "$pages" | tail -n +2 | cut -f 1); do last_key "$page"; done
}

printf '%s\n' "$@" | sort -u | while IFS= read -r folder; do
  case $folder in /?*) ;; *) continue ;; esac
  shared=
  for notes in "${state%/*}"/*/data-folders; do
    [ "$notes" = "$state/data-folders" ] || ! grep -s -q -x -F -e "$folder" -- "$notes" || shared=shared
  done
  # Invalid numbers in a corrupt database may abort the shell, so use a subshell.
  for old in "$folder".removed-*Z "$folder".kept-*Z "$folder".moved-*Z; do
    [ ! -d "$old" ] || (describe "$old" "$shared") 2>/dev/null </dev/null
  done
done
exit 0
