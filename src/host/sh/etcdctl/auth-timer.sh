#!/bin/sh
# Left by etcd-deploy while it switches etcd's authentication on: switches it off again, unless the logins are
# proven in time.

# enable-auth.sh stores this script on the host, and systemd runs it without arguments. The timeout, the
# password and the etcdctl command arrive through a pipe and stay in memory. The timer therefore does not
# survive a reboot, but its marker file does, and the next deploy finishes the work.

# systemd starts this script, so it sets the locale and PATH that other scripts get from src/ssh/shell.ts.
LC_ALL=C SYSTEMD_COLORS=0 SYSTEMD_PAGER='' PATH=$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
export LC_ALL SYSTEMD_COLORS SYSTEMD_PAGER PATH
state_dir=$(cd -- "$(dirname -- "$0")/.." && pwd) || exit 1
. lib/unverified-auth.sh

{
  IFS= read -r seconds
  IFS= read -r password
  while IFS= read -r argument; do set -- "$@" "$(printf '%s' "$argument" | base64 -d)"; done
} <"$auth_dir/pipe"
while [ "$seconds" -gt 0 ] && is_auth_unverified && [ ! -e "$auth_dir/undone" ]; do
  sleep 1
  seconds=$((seconds - 1))
done

disable_auth() (
  lock_state_dir
  is_auth_unverified || exit 0
  request_auth_rollback
  member_list=$(run_with_password "$@" member list) || exit
  # Disable authentication only if the cluster ID is unchanged: a restore may have replaced the cluster.
  case $member_list in
    *"$(printf '%u' "0x$(cat -- "$auth_dir/cluster")")"*)
      run_with_password "$@" auth disable >/dev/null || exit
      echo 'the logins were not proven: authentication is off again'
      ;;
  esac
  remove_auth_dir
)
while is_auth_unverified && ! disable_auth "$@"; do sleep 5; done
