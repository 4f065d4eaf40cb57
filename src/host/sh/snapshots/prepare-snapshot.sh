# Checks the free space, creates a private directory for a snapshot, and prints its path.
# Arguments: snapshot directory, bytes needed, and MARKER-DIR.
# If space is short, prints the free bytes on stderr and exits with 21. Exits with 23 for a file error.
# MARKER-DIR holds a symlink to each directory with temporary files, so that later runs can find leftovers.

. lib/path-checks.sh
. lib/durable.sh
. lib/unmounted.sh
. lib/free-bytes.sh
. lib/marked-directory.sh

snapshot_dir=$1 needed_bytes=$2 marker_dir=$3
require_mounted "$snapshot_dir"
require_private "$snapshot_dir"
( umask 022; durable_mkdir "$snapshot_dir" 0700 ) || exit 23
durable_remove -r "$snapshot_dir"/.etcd-deploy-snapshot-*
unmark_directory "$snapshot_dir"
free=$(free_bytes "$snapshot_dir") || exit 23
if [ "$free" -lt "$needed_bytes" ]; then echo "$free" >&2; exit 21; fi
temp_dir=$snapshot_dir/.etcd-deploy-snapshot-$$
mark_directory "$snapshot_dir"
mkdir -m 0700 -- "$temp_dir" || exit 23
printf '%s\n' "$temp_dir"
