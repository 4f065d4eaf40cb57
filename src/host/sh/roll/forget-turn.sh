# Deletes the note of a member's turn. Arguments: see lib/boot.sh.

. lib/boot.sh
guard "$state"
rm -f -- "$note" "$note.part" "$unwanted"
