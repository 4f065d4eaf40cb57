# Restarts a service, and waits until systemd reports on the new process. If a migration of the member to a
# new unit is staged (`next/hand-over` in the state directory), does that first. Prints nothing.
# Arguments: service, state directory, then optionally the seconds after which the old process is killed (or
# ''), and the address and port of its metrics without TLS.

service=$1 state_dir=$2 kill_after=${3-} metrics_address=${4-} metrics_port=${5-}
. lib/member-change.sh
. lib/unit-migration.sh
. lib/dependents.sh
. lib/allow-start.sh
. lib/thaw.sh

# systemd may stop the units that depend on etcd, so record them for start_dependents.
record_dependents "$service" || fail 1 "cannot write in $state_dir"
if [ -f "$state_dir/next/hand-over" ] && has_unconfirmed_change; then
  # Ignore a lost SSH connection while switching units, so that the member is not left stopped.
  trap '' HUP PIPE
  (lock_state_dir && migrate_unit) || fail 1 'the member could not be handed over to its new unit'
fi

# Remove the drop-in with which an earlier `destroy` may have blocked the start.
allow_start "$service"
# This sets `$pid` and `$last_start_time`.
read_main_process "$service"
if is_suspended "$pid"; then
  freezers=$(each_freezer "$pid" printf '%s\n')
  # Kill a suspended etcd instead of resuming it: a former leader may revoke leases that are still in use. The
  # kill loses nothing, because etcd syncs its WAL before it acknowledges a write.
  kill -s KILL "$pid"
  thaw_cgroups "$service" "$freezers"
elif [ -n "$kill_after" ]; then
  # Work inside /proc/PID, which stays tied to this process even if its PID is reused.
  (exec </dev/null >/dev/null 2>&1; cd "/proc/$pid" && sleep "$kill_after" && [ -e exe ] && kill -s KILL "$pid") &
fi
systemctl reset-failed -- "$service.service" 2>/dev/null
. lib/hang-up.sh
. lib/close-streams.sh
# Two background jobs shorten etcd's shutdown. One closes client connections that only watches and lease
# renewals keep open. The other sends SIGHUP once etcd has closed its WAL and database.
[ $# -lt 5 ] || close_streams_once_idle "$pid" "$metrics_address" "$metrics_port"
hang_up_once_closed "$pid"
# Wait up to two seconds: etcd is usually ready by then, and an earlier health check would be wasted.
output=$(timeout 2 systemctl restart -- "$service.service" 2>&1) && { start_dependents "$service"; exit; }
# Fail only if systemctl could not queue the restart ("Failed to ..."). If etcd itself failed, the next health
# check reports it.
case $output in *'Failed to '*) fail 1 "$output" ;; esac
start_dependents "$service"
await_restart "$service" "$last_start_time"
