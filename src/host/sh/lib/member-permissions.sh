# Functions that read files with the permissions of an etcd process, because that process chose their paths.
# The including script sets the process's `$pid`, `$uid`, `$gid` and `$groups` (separated by commas), and
# `$container`, which is its cgroups in base64, or empty if it does not run in a container.

# Sets $as_member to the prefix that runs a program as the process's user.
set_as_member() {
  if [ "$uid" = 0 ] || [ "$uid" = root ]; then as_member=
  elif ! command -v setpriv >/dev/null; then as_member="chroot --skip-chdir --userspec=$uid:$gid --groups=$groups /"
  elif [ -n "$groups" ]; then as_member="setpriv --no-new-privs --reuid=$uid --regid=$gid --groups=$groups --"
  else as_member="setpriv --no-new-privs --reuid=$uid --regid=$gid --clear-groups --"; fi
}
# `read_as_member PATH` prints at most 256 KiB of a file that the process could read itself.
# shellcheck disable=SC2086 # word splitting is intended
read_as_member() (
  set_as_member
  [ -n "$container" ] || { $as_member test -f "$1" && exec timeout 5 $as_member head -c 262144 -- "$1"; exit 1; }
  [ -f "/proc/$pid/root$1" ] && [ -s "/proc/$pid/root$1" ] && exec <"/proc/$pid/root$1" || exit 1
  # An absolute symlink could lead to a file of the host, so require one of the container's mounts.
  mount=$(sed -n 's/^mnt_id:[[:space:]]*//p' /proc/self/fdinfo/0)
  grep -q "^$mount " "/proc/$pid/mountinfo" && exec timeout 5 $as_member head -c 262144 /proc/self/fd/0
)
