# Notes that a member is being destroyed, then disables and stops its service. A drop-in keeps it stopped,
# because systemd also starts a disabled unit if another one wants it.
# Arguments: those of lib/destroy.sh, the note.

. lib/destroy.sh
take_lock
write() { printf '%s\n' "$2" >"$notes/.part" && sync -- "$notes/.part" && mv -f -T -- "$notes/.part" "$notes/$1"; }

{ mkdir -p -- "$notes" && write user "$user" && write unfinished "$1" && write member "$1" && sync -- "$notes" "$state"; } || exit 23
# The revert of an unconfirmed change would start the member again.
end_timer "etcd-deploy-revert-$service" "$units"
[ "$(property "$service" LoadState)" = not-found ] || systemctl disable --quiet --no-reload -- "$service.service" || exit 23
(
  umask 022
  mkdir -p -- "$drops" && printf '%s\n' \
    '# etcd-deploy has destroyed the cluster of this service. This file keeps systemd from starting it, which' \
    '# could form an empty cluster with the old ID. A deploy or restore that starts the service removes it.' \
    '# To start the service manually or with another tool, first run:' \
    "#   rm $fence && systemctl daemon-reload" \
    '[Unit]' "AssertPathExists=!$fence" >"$fence.part" &&
    sync -- "$fence.part" && mv -f -T -- "$fence.part" "$fence" && sync -- "$drops" "$units"
) && systemctl daemon-reload || exit 23
is_stopped || systemctl stop -- "$service.service"
