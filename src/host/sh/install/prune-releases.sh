# Deletes unused etcd releases from a host, and prints their names.
# Arguments: bin-dir, name of the release directory in it, parent of all state directories, then the versions
# to keep (vX.Y.Z).

bin_dir=$1 releases_name=$2 state_root=$3
shift 3
. lib/path-checks.sh
. lib/durable.sh

require_private "$bin_dir/$releases_name" "$state_root"
# Delete nothing while any service has a staged or unconfirmed change, which may need any of the releases.
for pending in "$state_root"/*/previous "$state_root"/*/next; do [ ! -d "$pending" ] || exit 0; done
cd -- "$bin_dir/$releases_name" 2>/dev/null || exit 0
running_binaries=$(ls -l /proc/[0-9]*/exe 2>/dev/null)
releases_path=$(pwd -P)
for release in v*-*; do
  # Only releases that etcd-deploy unpacked and verified are deleted.
  [ -f "$release/.manifest" ] && [ ! -L "$release" ] || continue
  for keep; do case $release in "$keep"-*) continue 2 ;; esac; done
  for tool in etcd etcdctl etcdutl; do
    case $(readlink -- "$bin_dir/$tool") in "$releases_name/$release"/*) continue 2 ;; esac
  done
  case $running_binaries in *"$releases_path/$release"/*) continue ;; esac
  # Rename the directory first, so that a half-deleted one is treated as a leftover and not as a release.
  durable_rename "$release" ".upload-$release" && durable_remove -r ".upload-$release" && echo "$release"
done
exit 0
