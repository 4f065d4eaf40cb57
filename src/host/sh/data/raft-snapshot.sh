# Prints a member's newest raft snapshot. Argument: data-dir.

. lib/raft-snapshot.sh
print_raft_snapshot "$1"
