# Checks the free space, creates a private directory for a snapshot, and prints its path.
# Arguments: snapshot directory, bytes needed, and the directory for the symlinks that let later runs find
# leftover temporary files (lib/marked-directory.sh).

. lib/path-checks.sh
. lib/durable.sh
. lib/unmounted.sh
. lib/free-bytes.sh
. lib/marked-directory.sh

dir=$1 need=$2 markers=$3
must_be_mounted "$dir"
guard "$dir"
( umask 022; durable_mkdir "$dir" 0700 ) || exit 23
durable_remove -r "$dir"/.etcd-deploy-snapshot-*
unmark_directory "$dir"
free=$(free_bytes "$dir") || exit 23
if [ "$free" -lt "$need" ]; then echo "$free" >&2; exit 21; fi
folder=$dir/.etcd-deploy-snapshot-$$
mark_directory "$dir"
mkdir -m 0700 -- "$folder" || exit 23
printf '%s\n' "$folder"
