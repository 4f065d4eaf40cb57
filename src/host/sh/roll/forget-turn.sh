# Deletes the marker file of a member's restart or reboot.
# Arguments: state directory, service, `restart` or `reboot`.

. lib/boot.sh
guard "$state"
durable_remove "$note" "$note.part" "$unwanted"
