# Prints the last line in which the running etcd logged its raft members. The journal may have none: etcd may
# log less or elsewhere, and old lines expire. Then prints `snapshot` if the newest raft snapshot still
# applies, because the process started from it or wrote it while active. One written in between is from the
# middle of the log's replay.
# Arguments: service, data-dir.

. lib/property.sh
id=$(property "$1" InvocationID)
pid=$(property "$1" MainPID)
[ "${pid:-0}" -ne 0 ] || exit 0
# Before systemd 232 a start has no ID, and only the PID matches.
id=${id:-none}
# The search runs backwards, so that a timeout cannot make an older line pass for the last one.
line=$(
  timeout 10 journalctl --no-pager --quiet --boot --reverse --output=cat _SYSTEMD_UNIT="$1.service" _SYSTEMD_INVOCATION_ID="$id" \
    + _SYSTEMD_UNIT="$1.service" _PID="$pid" 2>/dev/null | grep -m 1 -F 'switched to configuration voters=('
)
if [ -n "$line" ]; then
  printf '%s\n' "$line" | head -c 8192
  exit 0
fi
for file in "$2"/member/snap/*-*.snap; do :; done
written=$(stat -c %Y -- "$file" 2>/dev/null) || exit 0
began=$(property "$1" ExecMainStartTimestampMonotonic)
active=$(property "$1" ActiveEnterTimestampMonotonic)
[ "${began:-0}" -ne 0 ] && [ "${active:-0}" -ne 0 ] || exit 0
read -r up _ </proc/uptime
up=${up%.*}
# All times are whole seconds before now, and each may be off by one.
age=$(($(date +%s) - written))
if [ "$age" -gt $((up - began / 1000000 + 2)) ] || [ "$age" -lt $((up - active / 1000000 - 2)) ]; then echo snapshot; fi
