# Replaces a record of a restore. Arguments: those of lib/restore.sh, the file's name, the record.

set -e
. lib/restore.sh
take_turn

# The restore may have been cancelled while this script waited for the lock.
[ "$1" != restore ] || [ -f "$fence" ] || is_committed || stop 23 "$fence is missing"
write "$state/$1" "$2"
