# Prints the journal of the service's last start. Argument: service.

set -e

. lib/property.sh
. lib/start-journal.sh
. lib/systemd-version.sh
id=$(service_property "$1" InvocationID)
# Before systemd 232 there is no invocation ID, so the journal is searched only by PID.
[ -n "$id" ] || { [ "$(systemd_version)" -lt 232 ] 2>/dev/null && id=none; } || exit 0
# Flush the journal first, because etcd's last lines may not have reached it yet.
timeout 5 journalctl --sync 2>/dev/null || :
journal_of_start "$1" "$id" "$(service_property "$1" ExecMainPID)" timeout 20
