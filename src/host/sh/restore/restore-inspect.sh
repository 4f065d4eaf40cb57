# Prints the record of the host's latest restore, and anything that could block a new one. Read-only.
# Arguments: those of lib/restore.sh.

. lib/restore.sh

# A script from an interrupted run may be about to change the record.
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
