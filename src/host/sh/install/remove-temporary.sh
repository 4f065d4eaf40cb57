# Deletes the temporary files and directories that no run uses any more. The caller holds the lock of its
# service.
# Arguments: state directory, bin-dir, ca-dir, snapshot-dir, directory of the locks (lock.sh).

state=$1 bin=$2 ca=$3 snapshot=$4 locks=$5
. lib/path-checks.sh
. lib/durable.sh
. lib/temporary.sh

remove() {
  # Delete nothing while a run holds the lock of another service, because two clusters may share a directory.
  for lock in "$locks"/*.lock; do
    [ ! -f "$lock" ] || [ "${lock##*/}" = "${state##*/}.lock" ] || flock -n "$lock" true || exit 0
  done
  # Skip a temporary directory that is locked. A plan locks only its own directory, and takes no service lock.
  # shellcheck disable=SC2094 # it is opened only for its lock
  ! enter "${1%/*}/" || { flock -n 9 && durable_remove -r "./${1##*/}"; } 9<"./${1##*/}"
}
each_temporary remove || :
