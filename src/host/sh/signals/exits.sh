# Prints the number of recent automatic restarts, and the journal of the last process that exited. The journal
# is not read for a member that has been running without restarts.

. lib/start-journal.sh
exited=''
if [ "$restarts" -gt 0 ] && [ $((now - ${born:-$now})) -lt "$recent" ]; then
  # Count systemd's recent "restart scheduled" messages, each of which has the invocation ID of the process
  # that exited (systemd src/core/service.c). Report at most NRestarts, which a manual start resets.
  count=0
  for id in $(detached journalctl --quiet --boot --output=export "--since=-${recent}s" _PID=1 _UID=0 \
    "UNIT=$service.service" MESSAGE_ID=5eb03494b6584870a536b337290809b3 | sed -n 's/^INVOCATION_ID=//p'); do
    count=$((count + 1)) exited=$id
  done
  # A recently started process implies at least one restart, even if the journal has no record of it.
  [ "$count" -gt 0 ] || [ "$pid" -eq 0 ] || count=1
  say restarts $((count < restarts ? count : restarts))
fi
# Read the journal of the last start if the service failed or waits for an automatic restart. The exit status
# is not enough: a member that was removed from its cluster exits with 0.
if [ "${sub_state#auto-restart}" != "$sub_state" ] || { [ "$pid" -eq 0 ] && [ "$result" != success ]; }; then
  exited=${invocation:-none}
else
  last_pid=0
fi
[ -z "$exited" ] || say journal "$(start_journal "$service" "$exited" "$last_pid" detached | base64 -w0)"
