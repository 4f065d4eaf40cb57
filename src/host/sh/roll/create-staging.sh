# Creates the empty, root-only directory `next/` in the state directory, into which the files for a member's
# next change are uploaded. Also deletes the outcome of a finished earlier change. Argument: state directory.
# Exit codes: 23 a write failed, 31 to 33 the state directory cannot be created or locked.

state_dir=$1
. lib/member-change.sh

lock_state_dir
set -- "$state_dir/next"
has_unconfirmed_change || set -- "$state_dir/outcome" "$@"
durable_remove -r "$@" && durable_mkdir "$state_dir/next" 0700 || exit 23
