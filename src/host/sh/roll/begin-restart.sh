# Writes the progress file before a member is restarted or its host rebooted, and prints the boot ID. The file
# has a fingerprint that the restart will change, the line `open`, and for a reboot the running services.
# Arguments: state directory, service, `restart` or `reboot` (`$operation`). lib/restart-progress.sh reads
# them, and sets `$progress_file` and `$ignore_file`, an operator's list of services that need not run again.
# Exit codes: 23 a write failed, 26 systemd could not reload.

. lib/restart-progress.sh
make_state_dir "$state_dir" || exit 23
# Reload systemd if the unit has changed, so that the restart uses the files on disk, which the plan checked.
[ "$(service_property "$service" NeedDaemonReload)" != yes ] || systemctl daemon-reload || exit 26
durable_remove "$ignore_file" || exit 23
{ restart_fingerprint; echo open; [ "$operation" != reboot ] || running_services; } | durable_write "$progress_file" || exit 23
echo "$boot_id"
