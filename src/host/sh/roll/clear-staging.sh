# Removes the files that were uploaded for a member's next change. If that change is applied but unconfirmed,
# leaves them for its rollback to remove.
# Argument: state directory.

state=$1
. lib/member-change.sh

[ -d "$state/next" ] || exit 0
own_state "$state" || exit 33
! unconfirmed || exit 0
take_lock
! unconfirmed || exit 0
durable_remove -r "$state/next" || exit 23
