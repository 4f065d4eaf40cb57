# Deletes the marker file of a member's restart or reboot.
# Arguments: state directory, service, `restart` or `reboot`.

. lib/restart-progress.sh
guard "$state"
durable_remove "$note" "$note.part" "$unwanted"
