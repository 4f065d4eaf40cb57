# Points the symlinks etcd, etcdctl and etcdutl in bin-dir at an installed release. Prints `changed` if
# anything changed.
# Arguments: bin-dir, name of the release store in bin-dir, name of the release in the store.

set -e
. lib/path-checks.sh
. lib/release-intact.sh

. lib/link-release.sh

guard "$1" "$1/$2" "$1/$2/$3"
intact "$1/$2/$3" || exit 21
switch_to "$1" "$2" "$3"
