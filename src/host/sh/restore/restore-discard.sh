# Deletes the new data of a restore that ended before it recorded anything. Arguments: those of lib/restore.sh.

set -e
. lib/restore.sh
take_turn

[ -f "$state/restore" ] || discard_new
