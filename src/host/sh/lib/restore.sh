# Shared code of the `restore` operation. It consumes the first five arguments of the including script: the
# state directory, the service, its user, data-dir, and the WAL directory ('' if it is inside data-dir).
#
# The restored data is built beside the old data. The service user does all work on both, because it controls
# their paths. While `$block_drop_in` exists, systemd refuses to start the service. The marker file `restore`
# in the state directory records the phase. Once that is `committed`, the restore cannot be rolled back.

state_dir=$1 service=$2 user=$3 data_dir=$4 wal_dir=$5
shift 5
new_data_dir=$data_dir/.etcd-deploy-restore new_wal_dir=${wal_dir:+$wal_dir.etcd-deploy-restore}
block_drop_in=/etc/systemd/system/$service.service.d/etcd-deploy-restore.conf
restore_lock=/run/etcd-deploy/$service.restore
. lib/path-checks.sh
. lib/durable.sh
. lib/as-user.sh
. lib/property.sh
. lib/etcdctl-environment.sh
. lib/dependents.sh

fail() { echo "$2" >&2; exit "$1"; }
require_private "$state_dir" "${block_drop_in%/*}"
[ "$user" != root ] || require_private "$data_dir" ${wal_dir:+"${wal_dir%/*}/"}
# On a new host the service user does not exist yet. Commands must then fail instead of running as root.
run_as=false
! id -u -- "$user" >/dev/null 2>&1 || set_run_as "$user" || fail 23 'the host has neither setpriv nor runuser'
# shellcheck disable=SC2086 # word splitting is intended
as_service_user() { $clean_env $run_as "$@" 9>&-; }
# Runs a file operation of lib/durable.sh, such as a synced rename, as the service user.
durable_as_service_user() { call_as "$run_as" "$@" 9>&-; }
# Exits if root would run a program that another user can replace.
require_trusted_program() { [ "$user" != root ] || require_private "$1"; }
# Waits for any script that an interrupted run left running. lock.sh creates the lock's directory.
lock_restore() { exec 9>>"$restore_lock" && flock 9; }
# `rename_if_present FROM TO` does nothing if FROM is missing, and never replaces anything.
rename_if_present() {
  [ -e "$1" ] || return 0
  [ ! -e "$2" ] || fail 23 "$2 already exists"
  durable_as_service_user durable_rename "$1" "$2"
}
write_file() { printf '%s\n' "$2" | durable_write "$1"; }
discard_new_data() { durable_as_service_user durable_remove -r "$new_data_dir" ${new_wal_dir:+"$new_wal_dir"}; }
is_committed() { grep -qs '"phase":"committed"' "$state_dir/restore"; }
require_not_committed() { ! is_committed || fail 23 'the restore is committed'; }
has_unit() { [ "$(service_property "$service" LoadState)" != not-found ]; }
remove_block_drop_in() { durable_remove "$block_drop_in" "$block_drop_in.part" && durable_rmdir "${block_drop_in%/*}"; }
start_service() {
  systemctl reset-failed -- "$service.service" 2>/dev/null || :
  systemctl start --no-block -- "$service.service"
  start_dependents "$service"
}
remove_restore_state() { durable_remove "$state_dir/restore" "$state_dir/restore-port" "$state_dir/restore-log"; }
