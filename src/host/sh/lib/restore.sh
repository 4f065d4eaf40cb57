# The common part of the scripts of a restore. It consumes their first five arguments: the state directory,
# the service, its user, the data directory, and the WAL directory ('' if it is inside the data directory).
#
# The new data is built beside the old, as $new and $new_log. The service user does all work on both, because
# it controls their paths. While the drop-in $fence exists, systemd refuses to start the service.

state=$1 service=$2 user=$3 data=$4 log=$5
shift 5
new=$data/.etcd-deploy-restore new_log=${log:+$log.etcd-deploy-restore}
fence=/etc/systemd/system/$service.service.d/etcd-deploy-restore.conf
turn=/run/etcd-deploy/$service.restore
. lib/path-checks.sh
. lib/durable.sh
. lib/as-user.sh
. lib/property.sh
. lib/etcdctl-environment.sh
. lib/dependents.sh

stop() { echo "$2" >&2; exit "$1"; }
guard "$state" "${fence%/*}"
[ "$user" != root ] || guard "$data" ${log:+"${log%/*}/"}
# On a new host the service user does not exist yet. Commands must then fail instead of running as root.
as=false
! id -u -- "$user" >/dev/null 2>&1 || as_user "$user" || stop 23 'the host has neither setpriv nor runuser'
# shellcheck disable=SC2086 # word splitting is intended
as_owner() { $with_environment $as "$@" 9>&-; }
# Runs a file operation of lib/durable.sh, such as a synced rename, as the service user.
by_owner() { acting_as "$as" "$@" 9>&-; }
# `trust PROGRAM` exits if root would run a program that another user can replace.
trust() { [ "$user" != root ] || guard "$1"; }
# Waits for any script that an interrupted run left running. lock.sh creates the lock's directory.
take_turn() { exec 9>>"$turn" && flock 9; }
# `rename FROM TO` does nothing if FROM is missing, and never replaces anything.
rename() {
  [ -e "$1" ] || return 0
  [ ! -e "$2" ] || stop 23 "$2 already exists"
  by_owner durable_rename "$1" "$2"
}
write() { printf '%s\n' "$2" | durable_write "$1"; }
discard_new() { by_owner durable_remove -r "$new" ${new_log:+"$new_log"}; }
is_committed() { grep -qs '"phase":"committed"' "$state/restore"; }
must_not_be_committed() { ! is_committed || stop 23 'the restore is committed'; }
has_unit() { [ "$(property "$service" LoadState)" != not-found ]; }
remove_fence() { durable_remove "$fence" "$fence.part" && durable_rmdir "${fence%/*}"; }
start() {
  systemctl reset-failed -- "$service.service" 2>/dev/null || :
  systemctl start --no-block -- "$service.service"
  start_dependents "$service"
}
forget() { durable_remove "$state/restore" "$state/restore-port" "$state/restore-log"; }
