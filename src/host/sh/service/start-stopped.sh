# Enables and starts a stopped service; a running one is left alone. Waits up to two seconds until it is
# ready, and then only until its process exists or systemd has given up.
# Arguments: service, and `adopted` for an adopted service, which is started but not enabled.

state=
. lib/roll.sh
. lib/dependents.sh
. lib/allow-start.sh

allow_start "$1"
# A failure to enable the service must not keep it stopped. The next observation reports it.
[ -n "${2-}" ] || durable_enable "$1" --no-reload 2>/dev/null
[ "$(property "$1" NeedDaemonReload)" != yes ] || systemctl daemon-reload
seen=$(property "$1" ExecMainStartTimestampMonotonic)
# systemd does not start a service that failed too often until its counter is reset.
systemctl reset-failed -- "$1.service" 2>/dev/null
said=$(timeout 2 systemctl start -- "$1.service" 2>&1) && { start_dependents "$1"; exit; }
# The next health check detects a failed job. "Failed to" means that the job never started.
case $said in *'Failed to '*) stop 1 "$said" ;; esac
start_dependents "$1"
await_restart "$1" "$seen"
