# Waits for the services that ran before a reboot, and marks the member as done. Prints `UNIT<TAB>STATE` for
# each service that is not running; the state is `ended` if that is expected. While a service is down, the
# member is not marked as done, so that the next run checks it again.
# Arguments: state directory, service, `restart` or `reboot`, and the seconds to wait.

. lib/boot.sh
end=$(($(date +%s) + $1))
guard "$state"
[ -f "$note" ] || exit 0

is_over=yes
{
  read -r before
  read -r _
  while read -r unit kind; do
    now=ended
    while [ "$kind" != transient ] && now=$(state_of "$unit" "$kind") && [ "$(date +%s)" -lt $end ]; do
      case $now in activating | inactive) sleep 0.5 ;; *) break ;; esac
    done
    [ "$now" = active ] || printf '%s\t%s\n' "$unit" "$now"
    case $now in active | ended) ;; *) is_over=no ;; esac
  done
} <"$note"
[ $is_over = no ] || echo "$before" | durable_write "$note" || exit 23
