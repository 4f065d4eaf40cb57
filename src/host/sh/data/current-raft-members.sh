# Prints the last log line in which the running etcd listed its raft members. The journal may have none,
# because of etcd's log settings or because the line has expired. In that case, prints `snapshot` if the
# newest raft snapshot is current: the process started from it, or wrote it after becoming active. A snapshot
# written during startup reflects only part of the replayed WAL. Arguments: service, data-dir.

. lib/property.sh
invocation_id=$(service_property "$1" InvocationID)
pid=$(service_property "$1" MainPID)
[ "${pid:-0}" -ne 0 ] || exit 0
# Before systemd 232 there is no invocation ID, so the journal is searched only by PID.
invocation_id=${invocation_id:-none}
# Search backwards, so that a timeout cannot return an older line as the last one.
line=$(
  timeout 10 journalctl --no-pager --quiet --boot --reverse --output=cat _SYSTEMD_UNIT="$1.service" _SYSTEMD_INVOCATION_ID="$invocation_id" \
    + _SYSTEMD_UNIT="$1.service" _PID="$pid" 2>/dev/null | grep -m 1 -F 'switched to configuration voters=('
)
if [ -n "$line" ]; then
  printf '%s\n' "$line" | head -c 8192
  exit 0
fi
for file in "$2"/member/snap/*-*.snap; do :; done
written_at=$(stat -c %Y -- "$file" 2>/dev/null) || exit 0
started_at=$(service_property "$1" ExecMainStartTimestampMonotonic)
active_at=$(service_property "$1" ActiveEnterTimestampMonotonic)
[ "${started_at:-0}" -ne 0 ] && [ "${active_at:-0}" -ne 0 ] || exit 0
read -r uptime _ </proc/uptime
uptime=${uptime%.*}
# Compare the age of the raft snapshot with the times since etcd started and became active. Allow two seconds,
# because each value is rounded.
age=$(($(date +%s) - written_at))
if [ "$age" -gt $((uptime - started_at / 1000000 + 2)) ] || [ "$age" -lt $((uptime - active_at / 1000000 - 2)) ]; then echo snapshot; fi
