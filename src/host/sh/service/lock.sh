# Locks a service against other runs of etcd-deploy while heartbeats arrive on stdin.
# Arguments: directory, service, the holder (base64), seconds without a heartbeat until the lock is released.
# Prints `ready` once it has the lock, or prints `locked-by HOLDER` and exits with 21. Exits with 22 if the
# host has no flock, and with 23 if a lock file cannot be written.
#
# The directory is not /run/lock, where any user could take the lock or plant a link. Read access is enough to
# lock a file, so the real lock is in a directory that only root can enter.
#
# Earlier versions lock the world-readable `etcd-deploy-SERVICE.lock`, so that file is locked too, to exclude
# them. A holder that has it open for writing is a run of an earlier version. A holder that only reads it is
# ignored, and the file is replaced.

legacy_lock=$1/etcd-deploy-$2.lock lock_dir=$1/etcd-deploy
lock=$lock_dir/$2.lock
command -v flock >/dev/null || { echo no-flock; exit 22; }
. lib/path-checks.sh

require_private "$1"
fail_locked() { echo "locked-by $(head -c 4096 <"$1")"; exit 21; }
# Prints `yes` if any process has the file of descriptor 7 open for writing. Candidates are found by path, and
# confirmed by inode. `self` is used because `$$` is the outer shell, which lacks that descriptor.
has_writer() {
  # shellcheck disable=SC2012 # one process reads all links, whose names are numbers
  ls -l /proc/[0-9]*/fd 2>/dev/null | while IFS= read -r line; do
    case $line in
      /proc/*/fd:) process_dir=${line%/fd:} ;;
      *" -> $legacy_lock" | *" -> $legacy_lock (deleted)")
        line=${line%% -> *}
        fd=${line##* }
        # Skip a line without a numeric PID and descriptor, which a newline in a file name could produce.
        case ${process_dir#/proc/}$fd in *[!0-9]*) continue ;; esac
        [ "$process_dir/fd/$fd" -ef /proc/self/fd/7 ] || continue
        # The lowest two bits of `flags` are the access mode: read, write or both (proc(5), /proc/PID/fdinfo).
        case $(grep '^flags:' "$process_dir/fdinfo/$fd" 2>/dev/null) in *[1256]) echo yes; break ;; esac
        ;;
    esac
  done
}
mkdir -p -- "$lock_dir" && chmod 0700 -- "$lock_dir" && exec 9<>"$lock" || exit 23
# Try for two more seconds: on a busy host, a run that has just ended may still hold the lock.
retry_lock() { sleep 1 && flock -n 9; }
flock -n 9 || retry_lock || retry_lock || fail_locked "$lock"
[ ! -L "$legacy_lock" ] && exec 8<>"$legacy_lock" && exec 7<"$legacy_lock" || exit 23
if ! flock -n 8; then
  exec 8>&-
  [ -z "$(has_writer)" ] || fail_locked "$legacy_lock"
  exec 8<>"$lock.new" && flock -n 8 && mv -f -T -- "$lock.new" "$legacy_lock" || exit 23
  # Check again: an earlier version may have opened the old lock file just before it was replaced.
  [ -z "$(has_writer)" ] || fail_locked "$legacy_lock"
fi
exec 7<&-
chmod 0600 -- "$legacy_lock" || exit 23
trap ': >"$lock"; : >"$legacy_lock"; exit 0' EXIT HUP INT TERM
printf '%s\n' "$3" >"$lock" && printf '%s\n' "$3" >"$legacy_lock" || exit 23
echo ready
# Hold the lock until stdin ends or no byte arrives in time. Child processes close its descriptors, so that
# they cannot keep it held.
while heartbeat=$(exec 8>&- 9>&-; exec timeout "$4" head -c 1) && [ -n "$heartbeat" ]; do :; done
