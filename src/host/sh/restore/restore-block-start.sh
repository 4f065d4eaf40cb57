# Records that a restore has begun, and keeps the service from starting, even after a reboot. A running member
# keeps serving.
# Arguments: state directory, service, service user, data-dir, WAL directory or '', and the text of the
# restore's marker file.

set -e
. lib/restore.sh
. lib/state-directory.sh
take_turn

own_state "$state"
write "$state/restore" "$1"
umask 022
durable_mkdir "${fence%/*}"
write "$fence" "$(printf '%s\n' '# A restore by etcd-deploy is unfinished. Run it again, which removes this file.' '[Unit]' "AssertPathExists=!$fence")"
systemctl daemon-reload
note_dependents "$service"
