# Functions for scripts that change a member. Every change is provisional: a systemd timer on the host rolls
# it back unless etcd-deploy confirms it in time. The including script sets `$state_dir` to the service's
# state directory (/var/lib/etcd-deploy/SERVICE), where these entries track the change:
# - `next/` holds the uploaded files that the change installs.
# - `previous/` holds the backup that a rollback restores, and exists only while a change is unconfirmed.
# - `outcome` has `reverting`, `reverted` or `confirmed` on its first line. Its second line is the start time
#   of the etcd process that a rollback restarted.

fail() { echo "$2" >&2; exit "$1"; }
. lib/path-checks.sh
. lib/durable.sh
. lib/state-directory.sh

# Locks the state directory until the script ends. Only root can open the lock file, so no other user can
# block it. Exit codes: 31 the host has no flock, 32 timeout, 33 the directory or lock file cannot be created.
lock_state_dir() {
  command -v flock >/dev/null || fail 31 'flock'
  make_state_dir "$state_dir" && exec 9>>"${state_dir%/*}/.${state_dir##*/}.lock" || exit 33
  flock -w 60 9 || fail 32 'locked'
}
read_outcome() { head -n 1 -- "$state_dir/outcome" 2>/dev/null || :; }
write_outcome() { printf '%s\n' "$@" | durable_write "$state_dir/outcome"; }
# Writes the outcome and renames the backup to `.done`, so a timer that fires later has nothing to roll back.
finish_change() { printf '%s\n' "$@" | durable_write "$state_dir/outcome" "$state_dir/previous" "$state_dir/.done"; }
has_unconfirmed_change() { [ -d "$state_dir/previous" ]; }
# shellcheck disable=SC2034 # the caller reads $temp_file, a hidden name next to the given path
set_temp_file() { temp_file=${1%/*}/.${1##*/}.etcd-deploy-roll; }
. lib/property.sh
. lib/current-service.sh
# Sets $pid and $start_time to the PID and the monotonic start time of a service's main process, or to 0 if
# none runs. $last_start_time is that time even if the process has ended.
read_main_process() {
  pid=0 last_start_time=''
  for _row in $(systemctl show -p MainPID,ExecMainStartTimestampMonotonic -- "$1.service"); do
    case $_row in MainPID=?*) pid=${_row#*=} ;; ExecMain*) last_start_time=${_row#*=} ;; esac
  done
  start_time=$last_start_time
  [ "$pid" != 0 ] || start_time=0
}
# Prints the monotonic start time of a service's main process, or 0 if none runs.
main_start_time() { read_main_process "$1"; echo "$start_time"; }
# `await_restart SERVICE OLD-START-TIME` waits until the service has a new process, or its restart job ends.
await_restart() {
  tries=0
  while [ "$tries" -lt 900 ] && [ "$(service_property "$1" Job)" != 0 ] && [ -n "$(service_property "$1" Job)" ] &&
    [ "$(service_property "$1" ExecMainStartTimestampMonotonic)" = "$2" ]; do
    tries=$((tries + 1))
    sleep 0.1
  done
}
# `remove_rollback_timer UNIT UNIT-DIRECTORY [detached]` removes the timer and its units, including
# UNIT-again, which retries a failed rollback. With `detached`, it does not wait for systemd's reload. The
# caller holds the lock, so a rollback that just fired has not begun.
remove_rollback_timer() {
  systemctl stop -- "$1.timer" "$1.service" "$1-again.service" 2>/dev/null
  systemctl reset-failed -- "$1.timer" "$1.service" "$1-again.service" 2>/dev/null
  _link=$2/multi-user.target.wants/$1.service _file=$2/$1.service
  [ -e "$_file" ] || { durable_remove "$_link" "$_file.part"; return 0; }
  durable_remove "$_link" "$_file" "$_file.part"
  [ "${3-}" = detached ] || { unload_deleted_unit "$1"; return; }
  (exec </dev/null >/dev/null 2>&1 9>&-; unload_deleted_unit "$1") &
}
# Reloads systemd if it still has a deleted service loaded, as it does if a target wanted that service.
unload_deleted_unit() { [ "$(service_property "$1" LoadState)" = not-found ] || systemctl daemon-reload; }
