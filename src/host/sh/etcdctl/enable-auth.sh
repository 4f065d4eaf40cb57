# Enables authentication, after starting a timer that disables it again unless the logins are verified.
# Arguments: state directory, the cluster's ID, seconds, the text of the timer's script (auth-timer.sh), then
# etcdctl with its flags.
# stdin is a line with the password of the login, which may be empty.
# Exit codes, all before authentication is changed: 22 the timer did not start, 23 no systemd-run, 24 no stdin
# or a write failed.
# lib/unverified-auth.sh sets `$timer_unit` and `$auth_dir`. The file `cluster` there holds the cluster's ID,
# and exists until the logins are verified.

state_dir=$1 cluster_id=$2 seconds=$3 timer_script=$4
shift 4
. lib/unverified-auth.sh

# Read the password now, because the timer must log in to disable authentication.
IFS= read -r password || fail 24 'no input'
command -v systemd-run >/dev/null || fail 23 'systemd-run'
lock_state_dir
clean_up_and_exit() { remove_auth_timer; exit "$1"; }
{
  remove_auth_timer && durable_mkdir "$auth_dir" && mkfifo -- "$auth_dir/pipe" && printf '%s' "$timer_script" >"$auth_dir/timer" &&
    printf '%s\n' "$cluster_id" | durable_write "$auth_dir/cluster"
} || clean_up_and_exit 24
start_timer() {
  systemd-run --quiet --unit="$timer_unit" --property=SyslogIdentifier=etcd-deploy \
    --description='Switch authentication off unless etcd-deploy has proven the logins' /bin/sh "$auth_dir/timer"
}
# Retry once, because systemd may not have unloaded the unit of an earlier timer yet.
start_timer 2>/dev/null || { sleep 1; start_timer; } || clean_up_and_exit 22
# Send the timer its password and command through a pipe. That keeps them off the disk and out of its unit,
# which every user can read.
# shellcheck disable=SC2016 # the inner shell expands it
{
  printf '%s\n' "$seconds" "$password"
  for argument; do printf '%s' "$argument" | base64 -w0; echo; done
} | timeout 20 sh -c 'cat >"$0"' "$auth_dir/pipe" || clean_up_and_exit 22
systemctl is-active --quiet -- "$timer_unit.service" || clean_up_and_exit 22
run_with_password "$@" auth enable
