# Creates an empty `next/` that only root can read. Argument: state folder.

state=$1
. lib/roll.sh

take_lock
unconfirmed || rm -f -- "$state/outcome"
rm -rf -- "$state/next" && mkdir -m 0700 -- "$state/next" || exit 23
