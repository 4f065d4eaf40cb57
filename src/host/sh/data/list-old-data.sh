# Prints the folders that were set aside, and writes nothing. Each begins with a row `folder PATH KIB`, which
# ends with `shared` if another service has moved its data from or to that place. These rows may follow:
# `log HEAD` with the start of its WAL, pages of its database, and `last KEY` in hex for each bucket.
# Arguments: the service's state folder, then the folders beside which to look. Those of its moves are added.

. lib/stored-file.sh
. lib/database-pages.sh

state=$1
shift
guard "$state"
[ ! -f "$state/data-folders" ] || while IFS= read -r folder; do set -- "$@" "$folder"; done <"$state/data-folders"

# `last_key PAGE` prints the start of the last key below a page.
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
  # The numbers in a damaged database may end the subshell.
  for old in "$folder".removed-*Z "$folder".kept-*Z "$folder".moved-*Z; do
    [ ! -d "$old" ] || (describe "$old" "$shared") 2>/dev/null </dev/null
  done
done
exit 0
