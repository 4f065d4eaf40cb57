# Notes that a member is being destroyed, then disables and stops its service.
# Arguments: those of lib/destroy.sh, the note.

. lib/destroy.sh
take_lock
write() { printf '%s\n' "$2" >"$notes/.part" && sync -- "$notes/.part" && mv -f -T -- "$notes/.part" "$notes/$1"; }

{ mkdir -p -- "$notes" && write user "$user" && write unfinished "$1" && write member "$1" && sync -- "$notes" "$state"; } || exit 23
# The revert of an unconfirmed change would start the member again.
end_timer "etcd-deploy-revert-$service" "$units"
[ "$(property "$service" LoadState)" = not-found ] || systemctl disable --quiet --no-reload -- "$service.service" || exit 23
is_stopped || systemctl stop -- "$service.service"
