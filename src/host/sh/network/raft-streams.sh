# Prints the ID of each given member to which the running etcd has opened a raft stream.
# Arguments: service, then member IDs.
#
# etcd logs the start and the end of each stream (server/etcdserver/api/rafthttp/stream.go, run). Only the
# newest such line is used, so nothing is printed if the journal is truncated or lacks these lines.

. lib/property.sh
id=$(service_property "$1" InvocationID)
[ -n "$id" ] || exit 0
shift
timeout 1 journalctl --sync 2>/dev/null
for peer; do
  timeout 2 journalctl --no-pager --quiet --output=cat --reverse _SYSTEMD_INVOCATION_ID="$id" |
    grep -m 1 -E "TCP streaming connection.*(reader-type.*stream Message.*$peer|$peer .stream Message reader)" |
    grep -q -E 'established (a )?TCP' && echo "$peer"
done
exit 0
