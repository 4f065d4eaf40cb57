# Replaces a record of a restore. Arguments: those of lib/restore.sh, the file's name, the record.

set -e
. lib/restore.sh
take_turn

write "$state/$1" "$2"
