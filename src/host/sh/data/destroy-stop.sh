# Records that a member is being destroyed, then disables and stops its service. A drop-in keeps it stopped,
# because systemd starts even a disabled unit if another unit wants it.
# Arguments: state directory, unit directory, service, data-dir, WAL directory or '', and the text of the
# marker file that records the destroy.

. lib/destroy.sh
take_lock
write() { printf '%s\n' "$2" | durable_write "$notes/$1"; }

{ durable_mkdir "$notes" && write user "$user" && write unfinished "$1" && write member "$1"; } || exit 23
# Cancel any rollback timer, because a rollback would start the member again.
end_timer "etcd-deploy-revert-$service" "$units"
[ "$(property "$service" LoadState)" = not-found ] || durable_disable "$service" --no-reload || exit 23
(
  umask 022
  durable_mkdir "$drops" && printf '%s\n' \
    '# etcd-deploy has destroyed the cluster of this service. This file keeps systemd from starting it, which' \
    '# could form an empty cluster with the old ID. A deploy or restore that starts the service removes it.' \
    '# To start the service manually or with another tool, first run:' \
    "#   rm $fence && systemctl daemon-reload" \
    '[Unit]' "AssertPathExists=!$fence" | durable_write "$fence"
) && systemctl daemon-reload || exit 23
is_stopped || systemctl stop -- "$service.service"
