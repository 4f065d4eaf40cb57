# Makes a running host blank again: stops what was started on it, then restores its files.

# reset_host NUMBER [--keep|--spare DIRECTORY]: returns a host to its state after the first boot. Both options
# preserve the content of DIRECTORY. With --keep, the directory is at its path after the reset. With --spare,
# the directory is moved to /var/cache/kept, so that the host looks blank, and a later reset with --keep moves
# it back.
reset_host() {
  local dir changed how=${2:-} kept=${3:-}
  dir=$(host_dir "$1")
  if ! host_runs "$1"; then
    power_wipe "$1"
    return
  fi
  network_restore "$1"
  cgroup_kill "host-$1/exec"
  changed=$(host_enter "$1" sh -s - "$kept" <<'TEXT'
units=$(find /run/systemd/transient /run/systemd/system /etc/systemd/system -maxdepth 1 -type f \
  \( -name '*.service' -o -name '*.timer' -o -name '*.socket' -o -name '*.path' -o -name '*.scope' \) -printf '%f\n' 2>/dev/null)
# The Debian package has its unit elsewhere, and records its enablement in a directory that is not restored.
if [ -e /usr/lib/systemd/system/etcd.service ]; then
  units="$units etcd.service"
  find /var/lib/systemd/deb-systemd-helper-enabled -name 'etcd*' -delete
fi
if [ -n "$units" ]; then
  # Kill first, because etcd stops slowly without a quorum. The stop that follows cancels Restart=.
  systemctl kill --kill-who=all -s KILL $units 2>/dev/null
  systemctl stop $units 2>/dev/null
  echo "$units"
fi
# Runtime drop-ins are in /run, which is not restored with the disk.
for drops in /run/systemd/system/etcd*.service.d; do
  [ ! -d "$drops" ] || { rm -rf "$drops"; echo "$drops"; }
done
# The slices of a static pod have no files, and outlive it.
[ ! -d /var/lib/containerd ] || systemctl stop kubepods.slice 2>/dev/null
# Kill the SSH sessions and their background processes, but not sshd itself.
eval "$(systemctl show -p ControlGroup -p MainPID ssh.service)"
for file in /sys/fs/cgroup/systemd$ControlGroup/cgroup.procs /sys/fs/cgroup/unified$ControlGroup/cgroup.procs /sys/fs/cgroup$ControlGroup/cgroup.procs; do
  [ -r "$file" ] || continue
  while read -r process; do
    # A process of another PID namespace is listed as 0, and `kill 0` would end the process group of our caller.
    [ "$process" = "$MainPID" ] || [ "$process" = 0 ] || kill -KILL "$process" 2>/dev/null
  done <"$file"
done
[ ! -r /run/lab/mounts ] || tac /run/lab/mounts | while read -r target; do umount -l "$target"; done
# Move the directory to a path that is not restored. A rename preserves all file timestamps.
if [ -z "$1" ]; then
  rm -rf /var/cache/kept
elif [ -d "$1" ] && [ "$(readlink -f "$1")" = "$1" ]; then
  # The check above ensures that no symlink created by a test was followed.
  if [ -d /var/cache/kept ]; then
    for entry in "$1"/*; do
      rm -rf "/var/cache/kept/${entry##*/}"
      [ ! -e "$entry" ] || mv -T "$entry" "/var/cache/kept/${entry##*/}"
    done
  else
    mv -T "$1" /var/cache/kept
  fi
fi
exit 0
TEXT
  ) || die "host $1 cannot be reset; try wipe"
  changed+=$(pristine_restore "$1")
  # shellcheck disable=SC2016 # expanded on the host
  { cat "$dir/run.list"; echo ------; } | host_enter "$1" sh -c '
known=$(mktemp /run/reset.XXXXXX)
sed "/^------$/q" >"$known"
find /run /tmp /dev/shm /var/tmp -mindepth 1 -maxdepth 2 -not -path "/run/systemd*" -not -path "/var/tmp/systemd-private*" \
  -not -path "/tmp/systemd-private*" | grep -vxFf "$known" | xargs -r -d "\n" rm -rf --one-file-system
# A daemon-reload takes most of the time of a reset, so skip it if no unit changed.
case $1 in *systemd* | *.service* | *.timer* | *.socket* | *.path* | *.scope*) systemctl daemon-reload ;; esac
systemctl reset-failed
# sshd may have read settings that are gone now.
case $1 in *etc/ssh*) systemctl restart ssh.service ;; esac
journalctl -q --sync
journalctl -q --rotate
# A journal that was open at a power cut ends with a tilde.
rm -f /var/log/journal/*/*@*.journal /var/log/journal/*/*@*.journal~
[ "$3" != --keep ] || [ ! -d /var/cache/kept ] || { mkdir -p "${2%/*}" && mv -T /var/cache/kept "$2"; }
' - "$changed" "$kept" "$how" 2>/dev/null || die "host $1 cannot be reset; try wipe"
  host_answers "$1" || host_wait "$1"
  # A killed process may hold its port for a moment.
  wait_until 2 pristine_is_back "$1" && return 0
  say "host $1 of lab '$LAB' is not blank after its reset, so it is made anew: $(pristine_differs "$1")"
  power_wipe "$1"
}
