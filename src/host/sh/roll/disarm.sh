# Confirms a change and removes its revert timer. Prints `confirmed`, `reverted`, or nothing if no timer was
# set.
# Arguments: state folder, revert unit, unit folder, line for the journal or ''.

state=$1 revert=$2 units=$3 line=$4
. lib/roll.sh
. lib/journal.sh
. lib/dependents.sh

[ -d "$state" ] || exit 0
take_lock
if unconfirmed; then
  [ "$(outcome)" != reverting ] || exit 21
  end_change confirmed || exit 23
  # A failure of the journal does not undo the confirmation.
  [ -z "$line" ] || journal "$line" || :
  start_dependents "${state##*/}"
fi
outcome
[ "$(outcome)" != confirmed ] || { end_timer "$revert" "$units" detached; durable_remove -r "$state/.done" "$state/next" "$state/renamed"; }
