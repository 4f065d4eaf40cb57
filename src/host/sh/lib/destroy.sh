# Shared code of the `destroy` operation. It consumes the first five arguments of the including script: the
# state directory, the unit directory, the service, data-dir, and the WAL directory ('' if inside data-dir).

# shellcheck disable=SC2034 # not every script needs the directories
state_dir=$1 unit_dir=$2 service=$3 data_dir=$4 wal_dir=$5
shift 5
drop_in_dir=$unit_dir/$service.service.d destroyed_dir=$state_dir/destroyed
# While this drop-in exists, systemd refuses to start the service. lib/allow-start.sh removes it.
block_drop_in=$drop_in_dir/etcd-deploy-destroyed.conf
# The marker files that a destroy deletes from the state directory. Anything else there is kept.
state_files='authentication bootstrap dependents dependents-down dependents-started downgrade health-before next previous .previous .done outcome .outcome reboot reboot-without renamed restart restore restore-log restore-port restored turn users'
. lib/member-change.sh
. lib/as-user.sh

require_private "$destroyed_dir" "$drop_in_dir"
# Read the service user from the unit, or from the destroy's marker file if the unit is already deleted.
user=$(service_property "$service" User)
[ "$(service_property "$service" LoadState)" != not-found ] || user=$(cat -- "$destroyed_dir/user" 2>/dev/null) || :

# `prepare_directory_access DIRECTORY` prepares a subshell to change files in a directory safely, and sets
# `$dir_path` to the path to use. There are three cases:
# - The directory is missing: the subshell exits with 0.
# - Only root can modify the path: commands run as root, and `$user_prefix` stays empty.
# - Another user can modify the path: commands run as the service user. If the service user is root, the
#   subshell exits with 29, the code for an unsafe path.
prepare_directory_access() {
  _status=0
  enter_private_parent "$1" || _status=$?
  if [ $_status -eq 29 ]; then
    { [ "$(id -u -- "${user:-root}")" != 0 ] && set_run_as "$user"; } || fail_not_private
    cd / && user_prefix=$run_as dir_path=${1%/}
    exec 9>&-
  else
    { [ $_status -eq 0 ] && [ -d "./$base_name" ]; } || exit 0
    cd -P "./$base_name" || exit
    dir_path=.
  fi
}
# `run_in_directory DIRECTORY COMMAND...` runs a command in a directory, if that exists.
run_in_directory() (
  prepare_directory_access "$1"
  shift
  # shellcheck disable=SC2016,SC2086 # the inner shell expands it; word splitting is intended
  exec $user_prefix sh -c '[ ! -d "$0" ] || { cd -- "$0" && exec "$@"; }' "$dir_path" "$@"
)
# Succeeds if etcd-deploy's drop-in upgraded another tool's unit, or enabled TLS in it. The drop-in is then
# kept for a restore: the original etcd may be too old for the data, and the original configuration would
# serve it over plain HTTP.
keeps_drop_in() { grep -Eqs '^# (program|tls): ' -- "$drop_in_dir/zz-etcd-deploy.conf" && [ "$(service_property "$service" LoadState)" != not-found ]; }
is_stopped() { case $(service_property "$service" ActiveState) in inactive | failed) ;; *) false ;; esac; }
