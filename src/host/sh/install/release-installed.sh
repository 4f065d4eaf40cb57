# Exits with 0 if an installed etcd release is complete and unchanged. Argument: its directory.

. lib/path-checks.sh
. lib/release-intact.sh

is_release_intact "$1"
