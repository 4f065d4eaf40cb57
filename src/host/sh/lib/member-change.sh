# Functions for scripts that change a member. A systemd timer on the host rolls the change back unless the run
# of this action confirms it in time. The including script must set `$state` to the service's state directory,
# where these entries track the change:
# - The file `outcome` has `reverting`, `reverted` or `confirmed` on its first line. Its second line is the
#   start time of the etcd process that a rollback restarted.
# - The directory `previous/` holds what a rollback restores, and exists only while a change is unconfirmed.

stop() { echo "$2" >&2; exit "$1"; }
. lib/path-checks.sh
. lib/durable.sh
. lib/state-directory.sh

# Locks the state directory until the script ends. Only root can open the lock file, so no other user can
# block it.
take_lock() {
  command -v flock >/dev/null || stop 31 'flock'
  own_state "$state" && exec 9>>"${state%/*}/.${state##*/}.lock" || exit 33
  flock -w 60 9 || stop 32 'locked'
  # Also lock the state directory itself, because earlier versions of this action use that lock instead of the
  # lock file. Any user could hold a lock on the directory, so wait for it only while systemd shows a rollback
  # in progress. If the caller is the rollback itself ($1 is `revert`), wait a second at most.
  exec 8<"$state"
  tries=0
  until flock -n 8; do
    tries=$((tries + 1))
    if [ "${1-}" = revert ]; then [ $tries -lt 5 ] || break
    else
      [ "$(property "etcd-deploy-revert-${state##*/}" ActiveState)" = activating ] || break
      [ $tries -lt 300 ] || stop 32 'locked'
    fi
    sleep 0.2
  done
}
outcome() { head -n 1 -- "$state/outcome" 2>/dev/null || :; }
set_outcome() { printf '%s\n' "$@" | durable_write "$state/outcome"; }
# Records whether the change was confirmed or rolled back, and retires its backup: a timer that fires after
# this finds nothing to roll back.
end_change() { printf '%s\n' "$@" | durable_write "$state/outcome" "$state/previous" "$state/.done"; }
unconfirmed() { [ -d "$state/previous" ]; }
# shellcheck disable=SC2034 # whoever calls it reads it
beside() { temp=${1%/*}/.${1##*/}.etcd-deploy-roll; }
. lib/property.sh
. lib/current-service.sh
# Sets $pid and $since to the PID and the monotonic start time of a service's main process, or to 0 if none
# runs. $last_start is that time even if the process has ended.
main_process() {
  pid=0 last_start=''
  for _row in $(systemctl show -p MainPID,ExecMainStartTimestampMonotonic -- "$1.service"); do
    case $_row in MainPID=?*) pid=${_row#*=} ;; ExecMain*) last_start=${_row#*=} ;; esac
  done
  since=$last_start
  [ "$pid" != 0 ] || since=0
}
# Prints the monotonic start time of a service's main process, or 0 if none runs.
started() { main_process "$1"; echo "$since"; }
# Waits until the restart of service $1 has replaced the process that started at $2, or its job has ended.
await_restart() {
  tries=0
  while [ "$tries" -lt 900 ] && [ "$(property "$1" Job)" != 0 ] && [ -n "$(property "$1" Job)" ] &&
    [ "$(property "$1" ExecMainStartTimestampMonotonic)" = "$2" ]; do
    tries=$((tries + 1))
    sleep 0.1
  done
}
# Removes the rollback timer and its units. The caller holds the state directory's lock, so a rollback that
# just fired is stopped before it begins. With `detached` as $3, systemd's reload is not awaited.
end_timer() {
  systemctl stop -- "$1.timer" "$1.service" "$1-again.service" 2>/dev/null
  systemctl reset-failed -- "$1.timer" "$1.service" "$1-again.service" 2>/dev/null
  _link=$2/multi-user.target.wants/$1.service _file=$2/$1.service
  [ -e "$_file" ] || { durable_remove "$_link" "$_file.part"; return 0; }
  durable_remove "$_link" "$_file" "$_file.part"
  [ "${3-}" = detached ] || { forget_unit "$1"; return; }
  (exec </dev/null >/dev/null 2>&1 8<&- 9>&-; forget_unit "$1") &
}
# Reloads systemd if it still has a deleted service loaded, as it does if a target wanted that service.
forget_unit() { [ "$(property "$1" LoadState)" = not-found ] || systemctl daemon-reload; }
