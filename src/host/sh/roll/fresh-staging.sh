# Creates an empty `next/` that only root can read. Argument: state directory.

state=$1
. lib/roll.sh

take_lock
set -- "$state/next"
unconfirmed || set -- "$state/outcome" "$@"
durable_remove -r "$@" && durable_mkdir "$state/next" 0700 || exit 23
