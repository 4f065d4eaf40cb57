# Prints the marker file of the host's latest restore, and anything that could block a new one. Read-only.
# Arguments: state directory, service, service user, data-dir, WAL directory or ''.

. lib/restore.sh

# Wait up to ten seconds for any script of an interrupted run, which may be about to change the marker file.
[ ! -e "$turn" ] || flock -s -w 10 "$turn" true
for file in "$state/restore" "$state/restored"; do
  [ -f "$file" ] || continue
  printf 'record\t%s\n' "$(head -c 65536 -- "$file")"
  break
done
for folder in "$data/member" ${log:+"$log"}; do
  if [ -L "$folder" ] || mountpoint -q -- "$folder"; then printf 'fixed\t%s\n' "$folder"; fi
done
[ "$as" != false ] || exit 0
for folder in "$data" ${log:+"${log%/*}"}; do
  near=$folder
  while [ ! -d "$near/" ]; do near=${near%/*}; done
  as_owner test -w "$near/" || printf 'closed\t%s\n' "$folder"
done
[ ! -d "$new" ] || printf 'left\t%s\n' "$(as_owner du -s -k -- "$new")"
