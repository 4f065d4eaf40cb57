# Enables and starts a stopped service; a running one is left alone. Waits up to two seconds until it is
# ready, and then only until its process exists or systemd has given up.
# Arguments: service, and `adopted` for an adopted service, which is started but not enabled.

state=
. lib/member-change.sh
. lib/dependents.sh
. lib/allow-start.sh

allow_start "$1"
# Start the service even if enabling it fails. The next inspection of the host reports that it is not enabled.
[ -n "${2-}" ] || durable_enable "$1" --no-reload 2>/dev/null
[ "$(property "$1" NeedDaemonReload)" != yes ] || systemctl daemon-reload
seen=$(property "$1" ExecMainStartTimestampMonotonic)
# Reset the failure counter, because systemd does not start a service that has failed too often.
systemctl reset-failed -- "$1.service" 2>/dev/null
said=$(timeout 2 systemctl start -- "$1.service" 2>&1) && { start_dependents "$1"; exit; }
# Fail only if systemctl could not queue the start ("Failed to ..."). If etcd itself failed, the next health
# check reports it.
case $said in *'Failed to '*) stop 1 "$said" ;; esac
start_dependents "$1"
await_restart "$1" "$seen"
