# Deletes the note of a member's turn. Arguments: see lib/boot.sh.

. lib/boot.sh
guard "$state"
durable_remove "$note" "$note.part" "$unwanted"
