# Prints three lines: the boot ID, systemd's system state, and the service's ActiveState.
# Arguments: state directory, service, `restart` or `reboot`.
# lib/restart-progress.sh reads the arguments, and sets `$service` and `$boot_id`.

. lib/restart-progress.sh
printf '%s\n' "$boot_id" "$(systemctl is-system-running 2>/dev/null)" "$(service_property "$service" ActiveState 2>/dev/null)"
