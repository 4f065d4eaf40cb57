# Prints what could block a restore. Read-only. The rows are `record` (the latest restore's marker file),
# `fixed` (a symlink or mount point, which cannot be renamed), `closed` (a directory that the service user
# cannot write to), and `left` (the size of an earlier attempt's data).
# Arguments: state directory, service, service user, data-dir, WAL directory or ''.
# lib/restore.sh reads the arguments. It sets `$new_data_dir`, where a restore builds its data,
# `$restore_lock`, and the prefix `$run_as`, which is `false` if the service user does not exist yet.

. lib/restore.sh

# Wait up to ten seconds for any script of an interrupted run, which may be about to change the marker file.
[ ! -e "$restore_lock" ] || flock -s -w 10 "$restore_lock" true
for file in "$state_dir/restore" "$state_dir/restored"; do
  [ -f "$file" ] || continue
  printf 'record\t%s\n' "$(head -c 65536 -- "$file")"
  break
done
for directory in "$data_dir/member" ${wal_dir:+"$wal_dir"}; do
  if [ -L "$directory" ] || mountpoint -q -- "$directory"; then printf 'fixed\t%s\n' "$directory"; fi
done
[ "$run_as" != false ] || exit 0
for directory in "$data_dir" ${wal_dir:+"${wal_dir%/*}"}; do
  nearest_dir=$directory
  while [ ! -d "$nearest_dir/" ]; do nearest_dir=${nearest_dir%/*}; done
  as_service_user test -w "$nearest_dir/" || printf 'closed\t%s\n' "$directory"
done
[ ! -d "$new_data_dir" ] || printf 'left\t%s\n' "$(as_service_user du -s -k -- "$new_data_dir")"
