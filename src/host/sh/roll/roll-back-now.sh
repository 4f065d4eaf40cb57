# Rolls a change back now, and prints the outcome, or nothing if no timer was set. The rollback runs in the
# same systemd unit that the timer starts, so it survives a lost connection and never runs twice at once.
# Arguments: state directory, rollback unit, unit directory, service.

state=$1 revert=$2 units=$3 service=$4
. lib/member-change.sh

guard "$state" "$units"
# If the member's data is being moved, wait for that without a timeout: the copy can take long, and may still
# succeed.
{ [ ! -f "$state/next/moves" ] && [ ! -f "$state/previous/moves" ]; } || flock "${state%/*}/.${state##*/}.lock" true
if unconfirmed; then
  # Run the rollback script directly if its unit file is empty, which systemd treats as masked. A power loss
  # could cause that under earlier releases.
  if [ -s "$units/$revert.service" ]; then systemctl start -- "$revert.service" 2>/dev/null
  else sh "$state/previous/revert" >/dev/null
  fi
  ! unconfirmed || { journalctl --no-pager --quiet --output=cat --lines=5 --unit="$revert.service" >&2; exit 21; }
fi
[ -d "$state" ] || exit 0
take_lock
end_timer "$revert" "$units"
outcome
[ "$(outcome)" != reverted ] || await_restart "$(serving "$service" "$state")" "$(tail -n +2 -- "$state/outcome")"
