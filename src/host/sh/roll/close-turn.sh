# Waits for the services that ran before a reboot, and notes that the member's turn is over. Prints a row
# `UNIT<TAB>STATE` for each that does not run. The state is `ended` if nothing is wrong with that. The turn stays
# open while a service is down, so that the next run looks at it again.
# Arguments: those of lib/boot.sh, and the seconds to wait.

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
