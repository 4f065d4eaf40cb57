# Prints a member's newest raft snapshot. Argument: data-dir.

. lib/raft-snapshot.sh
raft_snapshot "$1"
