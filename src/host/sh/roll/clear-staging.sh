# Removes the staged files, unless they belong to an unconfirmed change, whose rollback removes them.
# Argument: state directory.

state=$1
. lib/roll.sh

[ -d "$state/next" ] || exit 0
own_state "$state" || exit 33
! unconfirmed || exit 0
take_lock
! unconfirmed || exit 0
durable_remove -r "$state/next" || exit 23
