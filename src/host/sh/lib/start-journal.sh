# `start_journal SERVICE ID PID COMMAND...` prints the journal of one start. COMMAND limits journalctl's time.
#
# Each start has its own invocation ID, which systemd's lines carry. journald misses that ID for a process
# that exits at once, so its lines are also matched by PID. Any sender can forge fields without a leading
# underscore (systemd.journal-fields(7)), so those are trusted only if the sender is systemd.

start_journal() {
  _unit=$1.service _id=$2 _pid=$3
  shift 3
  "$@" journalctl --no-pager --quiet --boot --output=short-iso --lines=500 _SYSTEMD_INVOCATION_ID="$_id" + \
    INVOCATION_ID="$_id" _PID=1 _UID=0 + _SYSTEMD_UNIT="$_unit" _PID="$_pid" 2>&1 | tail -c 131072
}
