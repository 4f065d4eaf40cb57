# Syncs the directory of a member's database. A defragmentation renames the new file into place, and before
# 3.5.37, 3.6.18 and 3.7.5 etcd does not sync that, so a power failure could bring the old file back.
# Argument: data-dir, as the host sees it.

. lib/durable.sh

# The trailing dot ensures that only a directory is opened, whatever the service user has put at that path.
[ -d "$1/member/snap" ] || { echo "$1/member/snap is not a directory" >&2; exit 1; }
sync_paths "$1/member/snap/."
