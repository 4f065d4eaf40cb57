# Prints the journal of the service's last process that failed since the boot, which may no longer be the
# current one. Prints nothing if the journal does not identify such a process. Argument: service.

set -e

. lib/start-journal.sh
# The message IDs select systemd's entries on failures and automatic restarts. Match only entries from
# systemd, because other senders could forge them.
id=$(timeout 10 journalctl --no-pager --quiet --boot --output=export --lines=1 _PID=1 _UID=0 "UNIT=$1.service" \
  MESSAGE_ID=d9b373ed55a64feb8242e02dbe79a49c MESSAGE_ID=5eb03494b6584870a536b337290809b3 2>/dev/null |
  LC_ALL=C sed -n 's/^INVOCATION_ID=\([0-9a-f]\{32\}\)$/\1/p')
[ -n "$id" ] || exit 0
# etcd's last lines may not have reached the journal yet.
timeout 5 journalctl --sync 2>/dev/null || :
# The 0 stands for the PID, which is unknown.
journal_of_start "$1" "$id" 0 timeout 15
