# Functions for the time between switching authentication on and the proof of the logins. The script must set
# `$state`. The file `cluster` in `$note` exists for that time, and `undone` once the switch is to be undone.

. lib/roll.sh
. lib/etcdctl-environment.sh

note=$state/authentication unit=etcd-deploy-authentication-${state##*/}
unproven() { [ -f "$note/cluster" ]; }
# Runs etcdctl with `$password` as its stdin.
# shellcheck disable=SC2086,SC2154 # word splitting is intended, and the script sets the password
ask() { printf '%s\n' "$password" | $with_environment timeout -k 1 20 "$@"; }
remove_note() { durable_remove -r "$note"; }
mark_undone() { : >"$note/undone" && flush_new "$note/undone"; }
# Removes the note and ends the timer. The lock must be held, so that the timer is not at work.
forget() {
  remove_note || return
  systemctl stop -- "$unit.service" 2>/dev/null
  systemctl reset-failed -- "$unit.service" 2>/dev/null || :
}
