# Prints what the journal shows about a member's recent past. Read-only. Each read starts at the newest entry
# and has a fixed limit, so a larger journal costs no more.
# Arguments: service, for how many seconds an event is recent, then the IDs of systemd's messages to print.
# The rows are tab-separated:
# - `since SECONDS`: the start of the recent period
# - `entry MICROSECONDS BOOT-ID MESSAGE-ID RESULT TEXT`, and `read` once all entries were read
# - `ended BOOT-ID` for a boot that has ended recently, and `alive BOOT-ID MICROSECONDS` with its last entry
# - `line TEXT` from etcd's log, and `oldest SECONDS` with the time of the oldest line that was read
# - `slow SECONDS DURATION METHOD`: a write or a defragmentation that took 4 s or more, and when it ended

unit=$1.service window_start=$(($(date +%s) - $2))
shift 2
printf 'since\t%s\n' "$window_start"
matches=''
for id; do matches="$matches MESSAGE_ID=$id"; done

# The unit's starts and stops, and etcd-deploy's entries. Older ones are needed too: a power loss shows only
# as a new boot ID after a start. Match only systemd and root, because other users could forge entries.
# shellcheck disable=SC2086 # each match is one word
entries=$(
  { timeout 4 journalctl --no-pager --quiet --output=export --lines=400 _PID=1 _UID=0 "UNIT=$unit" $matches \
    + _UID=0 SYSLOG_IDENTIFIER=etcd-deploy 2>/dev/null && printf '\nREAD=\n'; } | awk -F = -v since="$window_start" '
    $1 == "READ" { print "read" }
    $0 != "" { field[$1] = substr($0, length($1) + 2, 300) }
    $0 == "" && field["_BOOT_ID"] != "" {
      at = field["__REALTIME_TIMESTAMP"]
      if (boot != "" && boot != field["_BOOT_ID"] && at / 1000000 >= since + 0 && ++boots <= 5) print "ended\t" boot
      boot = field["_BOOT_ID"]
      print "entry\t" at "\t" boot "\t" field["MESSAGE_ID"] "\t" field["JOB_RESULT"] "\t" field["MESSAGE"]
      split("", field)
    }'
)
printf '%s\n' "$entries"

# The last entry of a boot is the last sign that the host was up.
case $entries in *'
ended'*)
  for boot in $(printf '%s\n' "$entries" | sed -n 's/^ended.\([0-9a-f]*\)$/\1/p'); do
    timeout 1 journalctl --no-pager --quiet --output=export --lines=1 "_BOOT_ID=$boot" 2>/dev/null |
      awk -F = -v boot="$boot" '$1 == "__REALTIME_TIMESTAMP" { print "alive\t" boot "\t" $2 }'
  done ;;
esac

# etcd's lines on leaders, alarms and slow requests, then the time of the oldest line that was read. The lines
# on requests quote keys, so only two fields leave the host, and for at most one write in each second.
timeout 4 journalctl --no-pager --quiet --all --reverse --output=short-unix "_SYSTEMD_UNIT=$unit" 2>/dev/null |
  awk -v since="$window_start" '
    !/^[0-9]/ { next }
    { oldest = $1 }
    oldest + 0 < since + 0 || ++lines > 10000 { exit }
    /raft\.node: |newRaft |became leader at|received MsgTimeoutNow|alarm [A-Z]* *raised|alarm disarmed|raising alarm/ {
      print "line\t" substr($0, 1, 400)
    }
    /request stats/ && match($0, /"time spent": ?"([4-9]|[0-9][0-9]+|[0-9h]+m[0-9]+)(\.[0-9]+)?s"/) {
      split(substr($0, RSTART, RLENGTH), spent, "\"")
      if (!match($0, /"response type": ?"\/etcdserverpb\.(KV\/(Put|Txn|DeleteRange)|Lease\/LeaseGrant|Maintenance\/Defragment)"/)) next
      method = substr($0, RSTART, RLENGTH - 1); sub(/.*\//, "", method)
      if (method == "Defragment" || !seen[int($1)]++) print "slow\t" $1 "\t" spent[4] "\t" method
    }
    END { if (oldest != "") print "oldest\t" oldest }'
