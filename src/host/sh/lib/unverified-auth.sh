# Functions for the period between enabling authentication and verifying the logins, during which a timer
# waits to disable authentication again. The including script sets `$state_dir`. In `$auth_dir`, the file
# `cluster` exists during that period, and the file `undone` once a rollback is requested.

. lib/member-change.sh
. lib/etcdctl-environment.sh

auth_dir=$state_dir/authentication timer_unit=etcd-deploy-authentication-${state_dir##*/}
is_auth_unverified() { [ -f "$auth_dir/cluster" ]; }
# shellcheck disable=SC2086,SC2154 # word splitting is intended, and the script sets the password
run_with_password() { printf '%s\n' "$password" | $clean_env timeout -k 1 20 "$@"; }
remove_auth_dir() { durable_remove -r "$auth_dir"; }
request_auth_rollback() { : >"$auth_dir/undone" && sync_new_file "$auth_dir/undone"; }
# The caller must lock the state directory, so that the timer is idle.
remove_auth_timer() {
  remove_auth_dir || return
  systemctl stop -- "$timer_unit.service" 2>/dev/null
  systemctl reset-failed -- "$timer_unit.service" 2>/dev/null || :
}
