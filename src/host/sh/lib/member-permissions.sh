# Functions that run with the permissions of an etcd process, for reading files at paths that the process
# chose.
# They need $pid, $uid, $gid, $groups (with commas) and $container (its cgroups in base64; empty in a service).

# Sets $drop to the prefix that runs a program as the process's user.
member_user() {
  if [ "$uid" = 0 ] || [ "$uid" = root ]; then drop=
  elif ! command -v setpriv >/dev/null; then drop="chroot --skip-chdir --userspec=$uid:$gid --groups=$groups /"
  elif [ -n "$groups" ]; then drop="setpriv --no-new-privs --reuid=$uid --regid=$gid --groups=$groups --"
  else drop="setpriv --no-new-privs --reuid=$uid --regid=$gid --clear-groups --"; fi
}
# `member_read PATH` prints at most 256 KiB of a file that the process could read itself.
# shellcheck disable=SC2086 # word splitting is intended
member_read() (
  member_user
  [ -n "$container" ] || { $drop test -f "$1" && exec timeout 5 $drop head -c 262144 -- "$1"; exit 1; }
  [ -f "/proc/$pid/root$1" ] && [ -s "/proc/$pid/root$1" ] && exec <"/proc/$pid/root$1" || exit 1
  # An absolute symlink could lead to a file of the host, so require the file to be on one of the container's
  # mounts.
  mount=$(sed -n 's/^mnt_id:[[:space:]]*//p' /proc/self/fdinfo/0)
  grep -q "^$mount " "/proc/$pid/mountinfo" && exec timeout 5 $drop head -c 262144 /proc/self/fd/0
)
