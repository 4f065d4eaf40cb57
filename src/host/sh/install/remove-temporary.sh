# Deletes the temporary files, directories and units that no run uses. The caller holds its service's lock.
# Arguments: state directory, bin-dir, ca-dir, snapshot-dir, directory of the locks (lock.sh), unit directory,
# data-dir, wal-dir or ''.

state_dir=$1 bin_dir=$2 ca_dir=$3 snapshot_dir=$4 lock_dir=$5 unit_dir=$6 data_dir=$7 wal_dir=$8
. lib/member-change.sh
. lib/user-owned-paths.sh
. lib/temporary.sh

remove_file() {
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
# Takes a symlink that points to a directory with temporary files (lib/marked-directory.sh), and deletes those
# files. The symlink is deleted only once all of them are gone, so that a later run can find the rest.
remove_marked() {
  marked_dir=$(readlink -- "$1") is_clean=yes
  case $marked_dir in /*)
    for leftover in "$marked_dir"/.upload-* "$marked_dir"/.etcd-deploy-scratch-* "$marked_dir"/.etcd-deploy-snapshot-* "$marked_dir/.etcd-deploy-sync"; do
      case $leftover in */.etcd/.upload-* | "$marked_dir"/.etcd-deploy-*) ! path_exists "$leftover" || remove_by_kind "$leftover" || is_clean=no ;; esac
    done ;;
  esac
  [ $is_clean = no ] || remove_file "$1"
}
remove_rollback_unit() {
  unit=${1##*/}
  enter_private "$unit_dir" && remove_rollback_timer "${unit%.service*}" "$unit_dir"
}
remove_by_kind() {
  case ${1##*/} in
    .etcd-deploy-in-*) remove_marked "$1" ;;
    .etcd-deploy-sync) remove_disk_test "$1" ;;
    etcd-deploy-revert-*) remove_rollback_unit "$1" ;;
    *) remove_file "$1" ;;
  esac
}

# Deletes a temporary file, unless other work on this host may be using it: two clusters may share a
# directory. The script ends without deleting anything more if a run holds the lock of another service, or if
# any state directory is locked. A rollback holds such a lock, and so does a script that is still running
# after its run has ended.
remove_if_idle() {
  for lock in "$lock_dir"/*.lock "${state_dir%/*}"/.*.lock; do
    [ ! -f "$lock" ] || [ "${lock##*/}" = "${state_dir##*/}.lock" ] || flock -n "$lock" true || exit 0
  done
  remove_by_kind "$1"
}
each_temporary_path remove_if_idle || :
