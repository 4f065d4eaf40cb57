# Finishes the `restart` or `reboot` of one member. Waits until the host's other services that ran before a
# reboot are running again, then marks the member as done in the progress file that lib/restart-progress.sh describes.
# Prints `UNIT<TAB>STATE` for each of those services that is not running. STATE is `ended` if the service is
# not expected to run. If any other service is still down, the member is not marked as done, so that the next
# run checks the services again.
# Arguments: state directory, service, `restart` or `reboot`, and the seconds to wait.

. lib/restart-progress.sh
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
