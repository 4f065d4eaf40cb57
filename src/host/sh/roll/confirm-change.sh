# Confirms a change to a member and removes its rollback timer. Prints `confirmed`, `reverted`, or nothing if
# no timer was set.
# Arguments: state directory, rollback unit, unit directory, line for the journal or '', and the content of
# the marker file for the member's unfinished step or ''.

state=$1 revert=$2 units=$3 line=$4 turn=${5-}
. lib/member-change.sh
. lib/journal.sh
. lib/dependents.sh

# If the confirmed change renamed the service, moves two files from the old name's state directory to the new
# one: `restored`, which describes the latest snapshot restore, and `data-folders`, which lists the member's
# former data directories. The change stays confirmed even if a file cannot be moved. If `data-folders` is
# lost, `remove-old-data` assumes that old data in those directories belongs to another service, and keeps it.
inherit_records() {
  [ -f "$state/.done/hand-over" ] && IFS= read -r former <"$state/.done/hand-over" || return 0
  [ "$former" != "${state##*/}" ] && [ "$(property "$former" LoadState)" = not-found ] || return 0
  former=${state%/*}/$former
  [ ! -f "$former/restored" ] || durable_rename "$former/restored" "$state/restored"
  [ -f "$former/data-folders" ] || return 0
  cat -- "$former/data-folders" >>"$state/data-folders" && flush_new "$state/data-folders" &&
    durable_remove "$former/data-folders"
}

[ -d "$state" ] || exit 0
take_lock
if unconfirmed; then
  [ "$(outcome)" != reverting ] || exit 21
  # Write the marker file of the member's unfinished step before confirming the change. Afterwards, nothing
  # else shows that work remains on this member.
  [ -z "$turn" ] || printf '%s\n' "$turn" | durable_write "$state/turn" || exit 23
  end_change confirmed || exit 23
  # Log the change in the systemd journal. Ignore a failure to log, because the change is already confirmed.
  [ -z "$line" ] || journal "$line" || :
  start_dependents "${state##*/}"
fi
outcome
[ "$(outcome)" = confirmed ] || exit 0
inherit_records
end_timer "$revert" "$units" detached
durable_remove -r "$state/.done" "$state/next" "$state/renamed"
