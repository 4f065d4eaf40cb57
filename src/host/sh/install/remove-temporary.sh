# Deletes the temporary files, directories and units that no run uses any more. The caller holds the lock of
# its service.
# Arguments: state directory, bin-dir, ca-dir, snapshot-dir, directory of the locks (lock.sh), unit directory,
# data-dir, wal-dir or ''.

state=$1 bin=$2 ca=$3 snapshot=$4 locks=$5 units=$6 data=$7 wal=$8
. lib/member-change.sh
. lib/user-owned-paths.sh
. lib/temporary.sh

remove_file() {
  enter "${1%/*}/" || return
  if [ -L "./${1##*/}" ] || [ ! -d "./${1##*/}" ]; then durable_remove "./${1##*/}"; return; fi
  # Skip a temporary directory that is locked. A plan locks only its own directory, and takes no service lock.
  # shellcheck disable=SC2094 # it is opened only for its lock
  { flock -n 9 && durable_remove -r "./${1##*/}"; } 9<"./${1##*/}"
}
# Deletes the file that the disk latency test (inspect/sync-times.sh) writes. The service user owns the
# directory of that file and could replace the file with a symlink. Deleting it as root is still safe, because
# removing a single name in the current directory follows no symlink.
remove_disk_test() {
  { approach "${1%/*}" || pin "${1%/*}/."; } && cd -P "./$last" && durable_remove ./.etcd-deploy-sync
}
# Takes a symlink that points to a directory with temporary files (lib/marked-directory.sh), and deletes those
# files. The symlink is deleted only once all of them are gone, so that a later run can find the rest.
remove_marked() {
  marked=$(readlink -- "$1") is_clean=yes
  case $marked in /*)
    for left in "$marked"/.upload-* "$marked"/.etcd-deploy-scratch-* "$marked"/.etcd-deploy-snapshot-* "$marked/.etcd-deploy-sync"; do
      case $left in */.etcd/.upload-* | "$marked"/.etcd-deploy-*) ! is_there "$left" || remove "$left" || is_clean=no ;; esac
    done ;;
  esac
  [ $is_clean = no ] || remove_file "$1"
}
remove_rollback_unit() {
  unit=${1##*/}
  enter "$units" && end_timer "${unit%.service*}" "$units"
}
remove() {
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
  for lock in "$locks"/*.lock "${state%/*}"/.*.lock; do
    [ ! -f "$lock" ] || [ "${lock##*/}" = "${state##*/}.lock" ] || flock -n "$lock" true || exit 0
  done
  remove "$1"
}
each_temporary remove_if_idle || :
