# Deletes the marker file of a member's restart or reboot. Arguments: see lib/boot.sh.

. lib/boot.sh
guard "$state"
durable_remove "$note" "$note.part" "$unwanted"
