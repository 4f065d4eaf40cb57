# Moves the restored data into place, and starts the service without waiting for it. In the state directory,
# the marker file `restored` (a finished restore) then replaces `restore` (an unfinished one).
# Arguments: state directory, service, service user, data-dir, WAL directory or '', the text for `restored`,
# `start`, `enable` (start, and at boot too) or `disable` (the host has no new member), and the cluster token
# of the data that was verified. lib/restore.sh shifts the first five into variables, and sets `$new_data_dir`
# and `$new_wal_dir`, which hold the restored data.
# Exit code 21: the new data is missing, or is that of another attempt.

set -e
. lib/restore.sh
. lib/allow-start.sh
marker_text=$1 action=$2 token=$3
lock_restore

[ -f "$state_dir/restore" ] || exit 0
load_state=$(systemctl show -p LoadState,NeedDaemonReload -- "$service.service" | sort | tr '\n' ' ')
if [ "$action" = disable ]; then
  ! has_unit || durable_disable "$service" --no-reload
  # No later run must start the units that were stopped together with etcd.
  forget_dependents "$service"
else
  # Each attempt creates a file that is named after its token.
  [ ! -e "$new_data_dir/member" ] || [ -e "$new_data_dir/$token" ] || exit 21
  # Sync the database's directory: the temporary etcd may have defragmented the database, and older releases
  # do not sync that rename.
  [ ! -e "$new_data_dir/member" ] || durable_as_service_user sync_paths "$new_data_dir/member/snap"
  [ -z "$wal_dir" ] || rename_if_present "$new_wal_dir" "$wal_dir"
  rename_if_present "$new_data_dir/member" "$data_dir/member"
  { as_service_user test -f "$data_dir/member/snap/db" && as_service_user test -d "${wal_dir:-$data_dir/member/wal}"; } || exit 21
  if command -v restorecon >/dev/null; then
    for directory in "$data_dir/member" ${wal_dir:+"$wal_dir"}; do { as_service_user restorecon -R "$directory" && durable_as_service_user sync_data_dir "$directory"; } || :; done
  fi
  allow_start "$service"
  [ "$action" != enable ] || durable_enable "$service" --no-reload
fi
discard_new_data
# Delete the marker files of the cluster that the restore replaces.
durable_remove "$state_dir/bootstrap" "$state_dir/downgrade" "$state_dir/health-before" "$state_dir/turn" "$state_dir"/turn-*
remove_block_drop_in
# Start the service before the slow reload, unless its unit is new or changed. The drop-in that blocked starts
# has no effect once its file is deleted.
if [ "$action" != disable ] && [ "$load_state" = 'LoadState=loaded NeedDaemonReload=no ' ]; then
  start_service
  systemctl daemon-reload
else
  systemctl daemon-reload
  [ "$action" = disable ] || start_service
fi
write_file "$state_dir/restored" "$marker_text"
remove_restore_state
