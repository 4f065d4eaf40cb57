# Records that a restore has begun, and keeps the service from starting, even after a reboot. A running member
# keeps serving.
# Arguments: state directory, service, service user, data-dir, WAL directory or '', and the text of the
# restore's marker file.
# lib/restore.sh shifts the first five arguments into variables, such as `$state_dir` and `$service`, so the
# text is `$1`. It also sets `$block_drop_in`, the path of the systemd drop-in that blocks the start. The text
# is JSON with the restore's phase, and is written to the file `restore`.

set -e
. lib/restore.sh
. lib/state-directory.sh
lock_restore

make_state_dir "$state_dir"
write_file "$state_dir/restore" "$1"
umask 022
durable_mkdir "${block_drop_in%/*}"
write_file "$block_drop_in" "$(printf '%s\n' '# A restore by etcd-deploy is unfinished. Run it again, which removes this file.' '[Unit]' "AssertPathExists=!$block_drop_in")"
systemctl daemon-reload
record_dependents "$service"
