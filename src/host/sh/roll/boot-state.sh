# Prints the boot ID, the state of the system and that of the service, a line each.
# Arguments: state directory, service, `restart` or `reboot`.

. lib/restart-progress.sh
printf '%s\n' "$boot_id" "$(systemctl is-system-running 2>/dev/null)" "$(property "$service" ActiveState 2>/dev/null)"
