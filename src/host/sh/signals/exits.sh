# Prints `restarts COUNT` with the number of recent automatic restarts, and `journal BASE64` for the last
# process that exited. The journal is not read for a member that has been running without restarts. Part of
# inspect/host-signals.sh, which sets `$restarts` (NRestarts), `$invocation`, `$last_pid` (ExecMainPID),
# `$result` and `$sub_state` from the unit's properties, and `$start_epoch` to the start time of the process
# `$pid`.

. lib/start-journal.sh
exited_invocation=''
if [ "$restarts" -gt 0 ] && [ $((now - ${start_epoch:-$now})) -lt "$recent_seconds" ]; then
  # Count systemd's recent "restart scheduled" messages, each of which has the invocation ID of the process
  # that exited (systemd src/core/service.c). Report at most NRestarts, which a manual start resets.
  count=0
  for id in $(run_with_timeout journalctl --quiet --boot --output=export "--since=-${recent_seconds}s" _PID=1 _UID=0 \
    "UNIT=$service.service" MESSAGE_ID=5eb03494b6584870a536b337290809b3 | sed -n 's/^INVOCATION_ID=//p'); do
    count=$((count + 1)) exited_invocation=$id
  done
  # A recently started process implies at least one restart, even if the journal has no record of it.
  [ "$count" -gt 0 ] || [ "$pid" -eq 0 ] || count=1
  print_row restarts $((count < restarts ? count : restarts))
fi
# Read the journal of the last start if the service failed or waits for an automatic restart. The exit status
# is not enough: a member that was removed from its cluster exits with 0.
if [ "${sub_state#auto-restart}" != "$sub_state" ] || { [ "$pid" -eq 0 ] && [ "$result" != success ]; }; then
  exited_invocation=${invocation:-none}
else
  # The unit's last PID is not that of the exited process, so do not search the journal for it.
  last_pid=0
fi
[ -z "$exited_invocation" ] || print_row journal "$(journal_of_start "$service" "$exited_invocation" "$last_pid" run_with_timeout | base64 -w0)"
