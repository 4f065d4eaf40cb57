# Enables authentication, after starting a timer that disables it again unless the logins are verified.
# Arguments: state directory, the cluster's ID, seconds, the text of the timer's script (auth-timer.sh),
# then etcdctl with its flags.
# stdin is a line with the password of the login, which may be empty.
# Exit codes 22 to 24: authentication was not changed.

state=$1 cluster=$2 seconds=$3 script=$4
shift 4
. lib/unverified-auth.sh

# Read the password now, because the timer must log in to disable authentication.
IFS= read -r password || stop 24 'no input'
command -v systemd-run >/dev/null || stop 23 'systemd-run'
take_lock
undo() { forget; exit "$1"; }
{
  forget && durable_mkdir "$note" && mkfifo -- "$note/pipe" && printf '%s' "$script" >"$note/timer" &&
    printf '%s\n' "$cluster" | durable_write "$note/cluster"
} || undo 24
start_timer() {
  systemd-run --quiet --unit="$unit" --property=SyslogIdentifier=etcd-deploy \
    --description='Switch authentication off unless etcd-deploy has proven the logins' /bin/sh "$note/timer"
}
# Retry once, because systemd may not have unloaded the unit of an earlier timer yet.
start_timer 2>/dev/null || { sleep 1; start_timer; } || undo 22
# Send the timer its password and command through a pipe. That keeps them off the disk and out of its unit,
# which every user can read.
# shellcheck disable=SC2016 # the inner shell expands it
{
  printf '%s\n' "$seconds" "$password"
  for word; do printf '%s' "$word" | base64 -w0; echo; done
} | timeout 20 sh -c 'cat >"$0"' "$note/pipe" || undo 22
systemctl is-active --quiet -- "$unit.service" || undo 22
ask "$@" auth enable
