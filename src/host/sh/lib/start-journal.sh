# `journal_of_start SERVICE INVOCATION-ID PID PREFIX...` prints the journal of one start of a service. PREFIX
# is a command that limits journalctl's time, such as `timeout 20`.
#
# Each start has its own invocation ID, which systemd's lines carry. journald misses that ID for a process
# that exits at once, so its lines are also matched by PID. Any sender can forge fields without a leading
# underscore (systemd.journal-fields(7)), so those are trusted only if the sender is systemd.

journal_of_start() {
  _unit=$1.service _id=$2 _pid=$3
  shift 3
  set -- "$@" journalctl --no-pager --quiet --boot --output=short-iso _SYSTEMD_INVOCATION_ID="$_id" + \
    INVOCATION_ID="$_id" _PID=1 _UID=0 + _SYSTEMD_UNIT="$_unit" _PID="$_pid"
  _last_lines=$("$@" --lines=500 2>&1 | tail -c 131072)
  # Go prints the stack of every goroutine after a fatal error, which can take thousands of lines.
  case $_last_lines in
    *': fatal error: '* | *': panic: '*) ;;
    *': goroutine '*) "$@" --reverse --lines=50000 2>/dev/null |
      awk '/^[0-9][^ ]* [^ ]+ [^ ]+: (fatal error|panic|SIG[A-Z]+): / { print substr($0, 1, 1000); exit }' ;;
  esac
  [ -z "$_last_lines" ] || printf '%s\n' "$_last_lines"
}
