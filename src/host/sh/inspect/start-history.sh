# Prints a service's counter of automatic restarts, and the recent journal entries on its starts and failures
# and on etcd-deploy's changes, from all boots. Read-only. Argument: service.
# Each line is NAME=VALUE: `NOW` (epoch seconds), `NRestarts`, the fields of each entry, and finally `END`.

printf 'NOW=%s\n' "$(date +%s)"
systemctl show -p NRestarts -- "$1.service" || exit

# The message IDs select systemd's entries on starts, stops, failures and restarts. Match only entries from
# systemd and root, because other users could forge them.
# journalctl combines matches on the same field with OR.
timeout 20 journalctl --no-pager --quiet --output=export --lines=2000 _PID=1 _UID=0 "UNIT=$1.service" \
  MESSAGE_ID=7d4958e842da4a758f6c1cdc7b36dcc5 MESSAGE_ID=39f53479d3a045ac8e11786248231fbf \
  MESSAGE_ID=de5b426a63be47a7b6ac3eaac82e2f6f MESSAGE_ID=d9b373ed55a64feb8242e02dbe79a49c \
  MESSAGE_ID=5eb03494b6584870a536b337290809b3 + _UID=0 SYSLOG_IDENTIFIER=etcd-deploy 2>/dev/null |
  LC_ALL=C grep -a -E '^(__REALTIME_TIMESTAMP|MESSAGE_ID|INVOCATION_ID|UNIT_RESULT|JOB_RESULT|MESSAGE)=' | cut -b -300
echo END=
