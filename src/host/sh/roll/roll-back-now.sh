# Rolls back a member's unconfirmed change without waiting for the rollback timer. It starts the same systemd
# unit as the timer does, so the rollback survives a lost connection and never runs twice at once.
# Arguments: state directory, rollback unit, unit directory, service.
# Prints `reverted`, `confirmed`, or nothing if no timer was set. Exits with 21 if the rollback fails.

state_dir=$1 rollback_unit=$2 unit_dir=$3 service=$4
. lib/member-change.sh

require_private "$state_dir" "$unit_dir"
# Wait without a timeout for a data move, which holds the lock: a long copy may still succeed.
{ [ ! -f "$state_dir/next/moves" ] && [ ! -f "$state_dir/previous/moves" ]; } || flock "${state_dir%/*}/.${state_dir##*/}.lock" true
if has_unconfirmed_change; then
  # Run the rollback script directly if its unit file is empty, which systemd treats as masked. A power loss
  # can empty a unit file that was not synced.
  if [ -s "$unit_dir/$rollback_unit.service" ]; then systemctl start -- "$rollback_unit.service" 2>/dev/null
  else sh "$state_dir/previous/revert" >/dev/null
  fi
  ! has_unconfirmed_change || { journalctl --no-pager --quiet --output=cat --lines=5 --unit="$rollback_unit.service" >&2; exit 21; }
fi
[ -d "$state_dir" ] || exit 0
lock_state_dir
remove_rollback_timer "$rollback_unit" "$unit_dir"
read_outcome
# After the result, the file `outcome` has the start time of the etcd process that the rollback replaces.
[ "$(read_outcome)" != reverted ] || await_restart "$(current_service "$service" "$state_dir")" "$(tail -n +2 -- "$state_dir/outcome")"
