# Points the symlinks etcd, etcdctl and etcdutl in bin-dir at an installed release. Prints `changed` if
# anything changed. Exits with 21 if the release is damaged, and with 22 if a directory has a binary's name.
# Arguments: bin-dir, name of its subdirectory of releases, name of the release, the binaries to skip.

set -e
. lib/path-checks.sh
. lib/release-intact.sh
. lib/link-release.sh

require_private "$1" "$1/$2" "$1/$2/$3"
is_release_intact "$1/$2/$3" || exit 21
link_release "$1" "$2" "$3" "$4"
