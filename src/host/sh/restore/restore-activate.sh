# Moves the restored data into place, and starts the service without waiting for it.
# Arguments: state directory, service, service user, data-dir, WAL directory or '', the text of the restore's
# marker file, `start`, `enable` (start, and at boot too) or `disable` (the host has no new member), and the
# cluster token of the data that was verified.
# Exit code 21: the new data is missing, or is that of another attempt.

set -e
. lib/restore.sh
. lib/allow-start.sh
take_turn

[ -f "$state/restore" ] || exit 0
loaded=$(systemctl show -p LoadState,NeedDaemonReload -- "$service.service" | sort | tr '\n' ' ')
if [ "$2" = disable ]; then
  ! has_unit || durable_disable "$service" --no-reload
  forget_dependents "$service"
else
  [ ! -e "$new/member" ] || [ -e "$new/$3" ] || exit 21
  # Sync the database's directory: the temporary etcd may have defragmented the database, and older releases
  # do not sync that rename.
  [ ! -e "$new/member" ] || by_owner flush "$new/member/snap"
  [ -z "$log" ] || rename "$new_log" "$log"
  rename "$new/member" "$data/member"
  { as_owner test -f "$data/member/snap/db" && as_owner test -d "${log:-$data/member/wal}"; } || exit 21
  if command -v restorecon >/dev/null; then
    for folder in "$data/member" ${log:+"$log"}; do { as_owner restorecon -R "$folder" && by_owner flush_data "$folder"; } || :; done
  fi
  allow_start "$service"
  [ "$2" != enable ] || durable_enable "$service" --no-reload
fi
discard_new
# Delete the marker files of the cluster that the restore replaces.
durable_remove "$state/bootstrap" "$state/downgrade" "$state/health-before" "$state/turn" "$state"/turn-*
remove_fence
# Start the service before the slow reload, unless its unit is new or changed. The drop-in that blocked starts
# has no effect once its file is deleted.
if [ "$2" != disable ] && [ "$loaded" = 'LoadState=loaded NeedDaemonReload=no ' ]; then
  start
  systemctl daemon-reload
else
  systemctl daemon-reload
  [ "$2" = disable ] || start
fi
write "$state/restored" "$1"
forget
