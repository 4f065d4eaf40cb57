# Writes the progress file before a member is restarted or its host rebooted, and prints the boot ID.
# Arguments: state directory, service, `restart` or `reboot`. Exits with 23 if a write fails.

. lib/restart-progress.sh
make_state_dir "$state_dir" || exit 23
# Reload systemd if the unit has changed, so that the restart uses the files on disk, which the plan checked.
[ "$(service_property "$service" NeedDaemonReload)" != yes ] || systemctl daemon-reload || exit 26
durable_remove "$ignore_file" || exit 23
{ restart_fingerprint; echo open; [ "$operation" != reboot ] || running_services; } | durable_write "$progress_file" || exit 23
echo "$boot_id"
