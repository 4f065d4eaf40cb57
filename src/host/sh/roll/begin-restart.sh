# Records that a member is about to be restarted or its host rebooted, and prints the boot ID.
# Arguments: state directory, service, `restart` or `reboot`.

. lib/restart-progress.sh
own_state "$state" || exit 23
# Reload systemd if the unit has changed, so that the restart uses the files on disk, which the plan checked.
[ "$(property "$service" NeedDaemonReload)" != yes ] || systemctl daemon-reload || exit 26
durable_remove "$unwanted" || exit 23
{ mark; echo open; [ "$operation" != reboot ] || running_services; } | durable_write "$note" || exit 23
echo "$boot_id"
