# Runs an etcdctl command that prints keys as JSON, and prints a digest in their place, so that no value
# leaves the machine. Arguments: a revision, a timeout in seconds, then the program and its arguments.
# With revision 0, the command is a read. Otherwise it is a watch, and only that revision's changes count.
#
# Prints the output of sha256sum, and then `digest STATUS MEMBER-ID REVISION KEYS LAST-KEY`. STATUS is
# etcdctl's, REVISION is the member's newest, and LAST-KEY is base64.

revision=$1
shift
export LC_ALL=C
# timeout(1) gives etcdctl its own process group, so a canceled run lets the request finish. Early 3.5
# releases panic if a read-only transaction is canceled (etcd issue 14891).
print_reply() {
  if [ "$revision" = 0 ]; then
    timeout -k 1 "$@"
    echo "{status $?"
  else
    # A watch never ends by itself. Its first response has all changes of its first revision.
    # Signal the process group: right after its fork, GNU timeout exits without passing a signal on.
    # shellcheck disable=SC2016 # the inner shell expands it
    sh -c 'echo $$; exec timeout -k 1 "$@"' sh "$@" |
      { read -r pid; head -n 1; kill -s TERM -- "-$pid" || kill "$pid"; } 2>/dev/null
    echo '{status 0'
  fi
}
# Keys and values are base64, so each object gets a line of its own. Only the lines of keys are the same on
# all members and in all releases.
# shellcheck disable=SC2020 # both braces become newlines
print_reply "$@" | tr '{}' '\n\n' | awk -v revision="$revision" '
function number(name,  text) {
  text = $0; sub(".*\"" name "\":", "", text); sub(/,.*/, "", text)
  return text
}
BEGIN { printf "" | "sha256sum"; member = newest = 0 }
/^"key":"/ {
  if (revision != 0 && $0 !~ "\"mod_revision\":" revision "(,|$)") next
  print | "sha256sum"; keys++; last = $0
  next
}
/^"cluster_id":/ && !member { member = number("member_id"); newest = number("revision") }
/^status / { status = $2 }
END {
  close("sha256sum")
  last = substr(last, 8)
  print "digest", status, member, newest, keys + 0, substr(last, 1, index(last, "\"") - 1)
}'
