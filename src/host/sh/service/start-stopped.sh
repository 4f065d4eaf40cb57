# Enables and starts a stopped service; a running one is left alone. Waits up to two seconds until it is
# ready, and then only until its process exists or systemd has given up.
# Arguments: service, and `adopted` if another tool installed it, in which case it is not enabled.

# An empty value makes lib/dependents.sh use the default state directory of the service.
state_dir=
. lib/member-change.sh
. lib/dependents.sh
. lib/allow-start.sh

# Remove the drop-in with which an earlier `destroy` may have blocked the start.
allow_start "$1"
# Start the service even if enabling it fails. The next inspection of the host reports that it is not enabled.
[ -n "${2-}" ] || durable_enable "$1" --no-reload 2>/dev/null
[ "$(service_property "$1" NeedDaemonReload)" != yes ] || systemctl daemon-reload
previous_start_time=$(service_property "$1" ExecMainStartTimestampMonotonic)
# Reset the failure counter, because systemd does not start a service that has failed too often.
systemctl reset-failed -- "$1.service" 2>/dev/null
output=$(timeout 2 systemctl start -- "$1.service" 2>&1) && { start_dependents "$1"; exit; }
# Fail only if systemctl could not queue the start ("Failed to ..."). If etcd itself failed, the next health
# check reports it.
case $output in *'Failed to '*) fail 1 "$output" ;; esac
start_dependents "$1"
await_restart "$1" "$previous_start_time"
