# Deletes `next/` in the state directory, which holds the uploaded files for a member's next change. If that
# change is installed but not yet confirmed, its rollback deletes them instead. Argument: state directory.
# Exit codes: 23 the deletion failed, 31 to 33 the state directory cannot be created or locked.

state_dir=$1
. lib/member-change.sh

[ -d "$state_dir/next" ] || exit 0
make_state_dir "$state_dir" || exit 33
! has_unconfirmed_change || exit 0
lock_state_dir
! has_unconfirmed_change || exit 0
durable_remove -r "$state_dir/next" || exit 23
