# Finishes the `restart` or `reboot` of one member: waits for the other services that ran before a reboot,
# then marks the member as done in the progress file (lib/restart-progress.sh). If a service is still down,
# the member is not marked as done, so that the next run checks the services again.
# Arguments: state directory, service, `restart` or `reboot` (shifted by the include), seconds to wait.
# Prints `UNIT<TAB>STATE` for each service that is not running. The state `ended` means that this is expected.

. lib/restart-progress.sh
deadline=$(($(date +%s) + $1))
require_private "$state_dir"
[ -f "$progress_file" ] || exit 0

all_recovered=yes
{
  read -r fingerprint
  read -r _
  while read -r unit kind; do
    unit_state=ended
    while [ "$kind" != transient ] && unit_state=$(state_after_reboot "$unit" "$kind") && [ "$(date +%s)" -lt $deadline ]; do
      case $unit_state in activating | inactive) sleep 0.5 ;; *) break ;; esac
    done
    [ "$unit_state" = active ] || printf '%s\t%s\n' "$unit" "$unit_state"
    case $unit_state in active | ended) ;; *) all_recovered=no ;; esac
  done
} <"$progress_file"
[ $all_recovered = no ] || echo "$fingerprint" | durable_write "$progress_file" || exit 23
