# Confirms a change and removes its revert timer. Prints `confirmed`, `reverted`, or nothing if no timer was
# set.
# Arguments: state folder, revert unit, unit folder, line for the journal or '', and the marker of the member's
# unfinished turn or ''.

state=$1 revert=$2 units=$3 line=$4 turn=${5-}
. lib/roll.sh
. lib/journal.sh
. lib/dependents.sh

# A renamed service takes over the records that outlast a run: its latest restore, and the directories that its
# data was in. A record that cannot be moved does not fail the confirmed change. Without the directories,
# remove-old-data takes what was set aside there for another service's, and keeps it.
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
  # The marker comes first, because no timer reminds the next run of a confirmed change.
  [ -z "$turn" ] || printf '%s\n' "$turn" | durable_write "$state/turn" || exit 23
  end_change confirmed || exit 23
  # A failure of the journal does not undo the confirmation.
  [ -z "$line" ] || journal "$line" || :
  start_dependents "${state##*/}"
fi
outcome
[ "$(outcome)" = confirmed ] || exit 0
inherit_records
end_timer "$revert" "$units" detached
durable_remove -r "$state/.done" "$state/next" "$state/renamed"
