# Creates the empty directory `next/`, into which the files for a member's next change are uploaded. Only root
# can read it. Argument: state directory.

state=$1
. lib/member-change.sh

take_lock
set -- "$state/next"
unconfirmed || set -- "$state/outcome" "$@"
durable_remove -r "$@" && durable_mkdir "$state/next" 0700 || exit 23
