# Confirms a change to a member, so that it is no longer rolled back, and removes the rollback timer.
# Arguments: state directory, rollback unit, unit directory, a line for the journal or '', and the content of
# the marker file `turn` or ''. That file tells later runs that work remains on this member.
# Prints `confirmed`, `reverted`, or nothing if no timer was set. Exits with 21 during a rollback, and
# with 23 if a write fails.

state_dir=$1 rollback_unit=$2 unit_dir=$3 journal_line=$4 turn_marker=${5-}
. lib/member-change.sh
. lib/journal.sh
. lib/dependents.sh

# If the confirmed change renamed the service, moves two files from the old name's state directory to the new
# one: `restored`, which describes the latest snapshot restore, and `data-folders`, which lists the member's
# former data directories. The change stays confirmed even if a file cannot be moved. If `data-folders` is
# lost, `remove-old-data` assumes that old data in those directories belongs to another service, and keeps it.
move_records_after_rename() {
  [ -f "$state_dir/.done/hand-over" ] && IFS= read -r old_service <"$state_dir/.done/hand-over" || return 0
  [ "$old_service" != "${state_dir##*/}" ] && [ "$(service_property "$old_service" LoadState)" = not-found ] || return 0
  old_state_dir=${state_dir%/*}/$old_service
  [ ! -f "$old_state_dir/restored" ] || durable_rename "$old_state_dir/restored" "$state_dir/restored"
  [ -f "$old_state_dir/data-folders" ] || return 0
  cat -- "$old_state_dir/data-folders" >>"$state_dir/data-folders" && sync_new_file "$state_dir/data-folders" &&
    durable_remove "$old_state_dir/data-folders"
}

[ -d "$state_dir" ] || exit 0
lock_state_dir
if has_unconfirmed_change; then
  [ "$(read_outcome)" != reverting ] || exit 21
  # Write the marker file first: after the confirmation, nothing else shows that work remains.
  [ -z "$turn_marker" ] || printf '%s\n' "$turn_marker" | durable_write "$state_dir/turn" || exit 23
  finish_change confirmed || exit 23
  # Ignore a failure to log, because the change is already confirmed.
  [ -z "$journal_line" ] || write_journal "$journal_line" || :
  start_dependents "${state_dir##*/}"
fi
read_outcome
[ "$(read_outcome)" = confirmed ] || exit 0
move_records_after_rename
remove_rollback_timer "$rollback_unit" "$unit_dir" detached
durable_remove -r "$state_dir/.done" "$state_dir/next" "$state_dir/renamed"
