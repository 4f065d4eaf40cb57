# Records that a member is being destroyed, then disables and stops its service. A drop-in keeps it stopped,
# because systemd starts even a disabled unit if another unit wants it.
# Arguments: state directory, unit directory, service, data-dir, WAL directory or '', and the text that
# describes the member. lib/destroy.sh shifts the first five, so the text is `$1`. It also sets `$user` (the
# service user), `$drop_in_dir`, `$block_drop_in` (the drop-in's path) and `$destroyed_dir`.
# Writes three files there: `user`, and the text as `member` and as `unfinished`, which destroy-data.sh
# deletes last. Exits with 23 if the files or the drop-in cannot be installed, or the service cannot be
# disabled.

. lib/destroy.sh
lock_state_dir
write_marker() { printf '%s\n' "$2" | durable_write "$destroyed_dir/$1"; }

{ durable_mkdir "$destroyed_dir" && write_marker user "$user" && write_marker unfinished "$1" && write_marker member "$1"; } || exit 23
# Cancel any rollback timer, because a rollback would start the member again.
remove_rollback_timer "etcd-deploy-revert-$service" "$unit_dir"
[ "$(service_property "$service" LoadState)" = not-found ] || durable_disable "$service" --no-reload || exit 23
(
  umask 022
  durable_mkdir "$drop_in_dir" && printf '%s\n' \
    '# etcd-deploy has destroyed the cluster of this service. This file keeps systemd from starting it, which' \
    '# could form an empty cluster with the old ID. A deploy or restore that starts the service removes it.' \
    '# To start the service manually or with another tool, first run:' \
    "#   rm $block_drop_in && systemctl daemon-reload" \
    '[Unit]' "AssertPathExists=!$block_drop_in" | durable_write "$block_drop_in"
) && systemctl daemon-reload || exit 23
is_stopped || systemctl stop -- "$service.service"
