# Deletes the temporary files, directories and units that no run uses. The caller holds its service's lock.
# Arguments: state directory, bin-dir, ca-dir, snapshot-dir, directory of the locks (lock.sh), unit directory,
# data-dir, wal-dir or ''.
#
# `each_temporary_path` finds the candidates. `enter_private` enters a directory only if root alone can write
# to its path. `enter_private_parent` does so for a path's parent, and sets `$base_name` to the last
# component. `enter_parent_no_symlinks` also accepts a path that others can write to, if it has no symlink.

state_dir=$1 bin_dir=$2 ca_dir=$3 snapshot_dir=$4 lock_dir=$5 unit_dir=$6 data_dir=$7 wal_dir=$8
. lib/member-change.sh
. lib/user-owned-paths.sh
. lib/temporary.sh

remove_path() {
  enter_private "${1%/*}/" || return
  if [ -L "./${1##*/}" ] || [ ! -d "./${1##*/}" ]; then durable_remove "./${1##*/}"; return; fi
  # Skip a temporary directory that is locked. A plan locks only its own directory, and takes no service lock.
  # shellcheck disable=SC2094 # it is opened only for its lock
  { flock -n 9 && durable_remove -r "./${1##*/}"; } 9<"./${1##*/}"
}
# Deletes the file that the disk latency test (inspect/sync-times.sh) writes. The service user owns the
# directory of that file and could replace the file with a symlink. Deleting it as root is still safe, because
# removing a single name in the current directory follows no symlink.
remove_disk_test() {
  { enter_private_parent "${1%/*}" || enter_parent_no_symlinks "${1%/*}/."; } && cd -P "./$base_name" && durable_remove ./.etcd-deploy-sync
}
# Takes a symlink with which a run recorded a directory that holds temporary files, and deletes those files.
# The symlink is deleted only once all of them are gone, so that a later run can find the rest. `.upload-*` is
# etcd-deploy's only inside `.etcd`, its directory of releases.
remove_via_symlink() {
  target_dir=$(readlink -- "$1") is_clean=yes
  case $target_dir in /*)
    for leftover in "$target_dir"/.upload-* "$target_dir"/.etcd-deploy-scratch-* "$target_dir"/.etcd-deploy-snapshot-* "$target_dir/.etcd-deploy-sync"; do
      case $leftover in */.etcd/.upload-* | "$target_dir"/.etcd-deploy-*) ! path_exists "$leftover" || remove_by_kind "$leftover" || is_clean=no ;; esac
    done ;;
  esac
  [ $is_clean = no ] || remove_path "$1"
}
remove_rollback_unit() {
  unit=${1##*/}
  enter_private "$unit_dir" && remove_rollback_timer "${unit%.service*}" "$unit_dir"
}
remove_by_kind() {
  case ${1##*/} in
    .etcd-deploy-in-*) remove_via_symlink "$1" ;;
    .etcd-deploy-sync) remove_disk_test "$1" ;;
    etcd-deploy-revert-*) remove_rollback_unit "$1" ;;
    *) remove_path "$1" ;;
  esac
}

# Deletes a temporary file, unless other work on this host may be using it: two clusters may share a
# directory. The script ends without deleting anything more if a run holds the lock of another service
# (SERVICE.lock), or if any state directory is locked (.SERVICE.lock next to it). A rollback holds the second
# kind of lock, and so does a script that is still running after its run has ended.
remove_if_idle() {
  for lock in "$lock_dir"/*.lock "${state_dir%/*}"/.*.lock; do
    [ ! -f "$lock" ] || [ "${lock##*/}" = "${state_dir##*/}.lock" ] || flock -n "$lock" true || exit 0
  done
  remove_by_kind "$1"
}
each_temporary_path remove_if_idle || :
