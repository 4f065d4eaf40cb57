# Deletes unused etcd releases from a host, and prints their names.
# Arguments: bin-dir, name of the release directory in it, parent of all state directories, then the versions
# to keep (vX.Y.Z).

bin=$1 store=$2 states=$3
shift 3
. lib/path-checks.sh
. lib/durable.sh

guard "$bin/$store" "$states"
# Delete nothing while any service has a staged or unconfirmed change, which may need any of the releases.
for pending in "$states"/*/previous "$states"/*/next; do [ ! -d "$pending" ] || exit 0; done
cd -- "$bin/$store" 2>/dev/null || exit 0
running=$(ls -l /proc/[0-9]*/exe 2>/dev/null)
here=$(pwd -P)
for release in v*-*; do
  # Only releases that this action unpacked and verified are deleted.
  [ -f "$release/.manifest" ] && [ ! -L "$release" ] || continue
  for keep; do case $release in "$keep"-*) continue 2 ;; esac; done
  for tool in etcd etcdctl etcdutl; do
    case $(readlink -- "$bin/$tool") in "$store/$release"/*) continue 2 ;; esac
  done
  case $running in *"$here/$release"/*) continue ;; esac
  # Rename the directory first, so that a half-deleted one is treated as a leftover and not as a release.
  durable_rename "$release" ".upload-$release" && durable_remove -r ".upload-$release" && echo "$release"
done
exit 0
