# Finishes the `restart` or `reboot` of one member: waits for the other services that ran before a reboot,
# then marks the member as done. If a service is still down, it does not, so that the next run checks again.
# Arguments: state directory, service, `restart` or `reboot`, seconds to wait. lib/restart-progress.sh shifts
# the first three, so the seconds are `$1`, and sets `$state_dir` and `$progress_file`.
# Prints `UNIT<TAB>STATE` for each service that is not running. STATE is `activating`, `inactive`, `failed`,
# or `ended` for a service that need not run, such as a finished job. Exits with 23 if the write fails.
#
# begin-restart.sh wrote the progress file. Its first line is a fingerprint of the boot or of etcd's start
# before the restart. Then come the line `open`, and `UNIT<TAB>boot|manual|transient` with how each service is
# started. A file with only the first line means that the member is done.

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
