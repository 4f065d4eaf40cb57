# Prints a member's newest raft snapshot. Argument: data-dir.
# The row is `raft<TAB>BASE64`, with an empty value if there is no snapshot yet.

. lib/raft-snapshot.sh
print_raft_snapshot "$1"
