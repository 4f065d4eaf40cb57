#!/bin/sh
# Left by etcd-deploy while it switches etcd's authentication on: switches it off again, unless the logins are
# proven in time.

# The timeout, the password and the etcdctl command arrive through a pipe and stay in memory. The timer
# therefore does not survive a reboot, but its marker file does, and the next deploy finishes the work.

# systemd starts this script, so it sets the locale and PATH that other scripts get from src/ssh/shell.ts.
LC_ALL=C SYSTEMD_COLORS=0 SYSTEMD_PAGER='' PATH=$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
export LC_ALL SYSTEMD_COLORS SYSTEMD_PAGER PATH
state=$(cd -- "$(dirname -- "$0")/.." && pwd) || exit 1
. lib/unverified-auth.sh

{
  IFS= read -r seconds
  IFS= read -r password
  while IFS= read -r word; do set -- "$@" "$(printf '%s' "$word" | base64 -d)"; done
} <"$note/pipe"
while [ "$seconds" -gt 0 ] && unproven && [ ! -e "$note/undone" ]; do
  sleep 1
  seconds=$((seconds - 1))
done

switch_off() (
  take_lock
  unproven || exit 0
  mark_undone
  listed=$(ask "$@" member list) || exit
  # Disable authentication only if the cluster ID is unchanged, because a restore may have replaced the
  # cluster.
  case $listed in
    *"$(printf '%u' "0x$(cat -- "$note/cluster")")"*)
      ask "$@" auth disable >/dev/null || exit
      echo 'the logins were not proven: authentication is off again'
      ;;
  esac
  remove_note
)
while unproven && ! switch_off "$@"; do sleep 5; done
