# Confirms a change and removes its revert timer. Prints `confirmed`, `reverted`, or nothing if no timer was
# set.
# Arguments: state folder, revert unit, unit folder, line for the journal or ''.

state=$1 revert=$2 units=$3 line=$4
. lib/roll.sh
. lib/journal.sh
. lib/dependents.sh

# A renamed service takes over the record of the directories that its data was in. Under the former name, they
# would count as another service's, and remove-old-data would keep what was set aside there.
inherit_data_folders() {
  [ -f "$state/renamed" ] && IFS= read -r former <"$state/renamed" || return 0
  record=${state%/*}/$former/data-folders
  [ -f "$record" ] && [ "$(property "$former" LoadState)" = not-found ] || return 0
  cat -- "$record" >>"$state/data-folders" && flush_new "$state/data-folders" && durable_remove "$record"
}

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
[ "$(outcome)" = confirmed ] || exit 0
inherit_data_folders
end_timer "$revert" "$units" detached
durable_remove -r "$state/.done" "$state/next" "$state/renamed"
