# Functions for the period between enabling authentication and verifying the logins. The script must set
# `$state`. The file `cluster` in `$note` exists during that period, and `undone` once a rollback is
# requested.

. lib/member-change.sh
. lib/etcdctl-environment.sh

note=$state/authentication unit=etcd-deploy-authentication-${state##*/}
unproven() { [ -f "$note/cluster" ]; }
# Runs etcdctl with `$password` as its stdin.
# shellcheck disable=SC2086,SC2154 # word splitting is intended, and the script sets the password
ask() { printf '%s\n' "$password" | $with_environment timeout -k 1 20 "$@"; }
remove_note() { durable_remove -r "$note"; }
mark_undone() { : >"$note/undone" && flush_new "$note/undone"; }
# Stops the timer that would disable authentication, and removes its marker files. The caller must lock the
# state directory, so that the timer is idle.
forget() {
  remove_note || return
  systemctl stop -- "$unit.service" 2>/dev/null
  systemctl reset-failed -- "$unit.service" 2>/dev/null || :
}
