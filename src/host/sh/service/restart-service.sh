# Restarts a service, and waits until systemd reports on the new process. If the current change migrates the
# member to a new unit, does that first. Prints nothing.
# Arguments: service, state directory, then optionally the seconds after which the old process is killed (or
# ''), and the address and port of its metrics without TLS.

state_dir=$2
. lib/member-change.sh
. lib/unit-migration.sh
. lib/dependents.sh
. lib/allow-start.sh
. lib/thaw.sh

record_dependents "$1" || fail 1 "cannot write in $state_dir"
if [ -f "$state_dir/next/hand-over" ] && has_unconfirmed_change; then
  # Ignore a lost SSH connection while switching units, so that the member is not left stopped.
  trap '' HUP PIPE
  (lock_state_dir && migrate_unit) || fail 1 'the member could not be handed over to its new unit'
fi

allow_start "$1"
read_main_process "$1"
if is_suspended "$pid"; then
  freezers=$(each_freezer "$pid" printf '%s\n')
  # Kill a suspended etcd instead of resuming it: a former leader may revoke leases that are still in use. The
  # kill loses nothing, because etcd syncs its WAL before it acknowledges a write.
  kill -s KILL "$pid"
  thaw_cgroups "$1" "$freezers"
elif [ -n "${3-}" ]; then
  # Work inside /proc/PID, which stays tied to this process even if its PID is reused.
  (exec </dev/null >/dev/null 2>&1; cd "/proc/$pid" && sleep "$3" && [ -e exe ] && kill -s KILL "$pid") &
fi
systemctl reset-failed -- "$1.service" 2>/dev/null
. lib/hang-up.sh
. lib/close-streams.sh
[ $# -lt 5 ] || close_streams_once_idle "$pid" "$4" "$5"
hang_up_once_closed "$pid"
# Wait up to two seconds: etcd is usually ready by then, and an earlier health check would be wasted.
output=$(timeout 2 systemctl restart -- "$1.service" 2>&1) && { start_dependents "$1"; exit; }
# Fail only if systemctl could not queue the restart ("Failed to ..."). If etcd itself failed, the next health
# check reports it.
case $output in *'Failed to '*) fail 1 "$output" ;; esac
start_dependents "$1"
await_restart "$1" "$last_start_time"
