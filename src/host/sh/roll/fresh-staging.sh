# Creates an empty `next/` that only root can read. Argument: state folder.

state=$1
. lib/roll.sh

take_lock
unconfirmed || durable_remove "$state/outcome"
durable_remove -r "$state/next" && durable_mkdir "$state/next" 0700 || exit 23
