# Records that a member is about to be restarted or its host rebooted, and prints the boot ID.
# Arguments: see lib/boot.sh.

. lib/boot.sh
own_state "$state" || exit 23
# The plan checked the files on disk, but without a reload systemd would start the unit that it last loaded.
[ "$(property "$service" NeedDaemonReload)" != yes ] || systemctl daemon-reload || exit 26
durable_remove "$unwanted" || exit 23
{ mark; echo open; [ "$operation" != reboot ] || running_services; } | durable_write "$note" || exit 23
echo "$boot_id"
