# Locks a service against other runs of the action while heartbeats arrive on stdin.
# Arguments: directory, service, the holder (base64), seconds without a heartbeat until the lock is released.
#
# The directory is not /run/lock, where any user could take the lock or plant a link. Read access is enough to
# lock a file, so the real lock is in a directory that only root can enter.
#
# Earlier versions lock the world-readable `etcd-deploy-SERVICE.lock`, so that file is locked too, to exclude
# them. A holder that has it open for writing is a run of an earlier version. A holder that only reads it is
# ignored, and the file is replaced.

file=$1/etcd-deploy-$2.lock own=$1/etcd-deploy
lock=$own/$2.lock
command -v flock >/dev/null || { echo no-flock; exit 22; }
. lib/path-checks.sh

guard "$1"
locked_by() { echo "locked-by $(head -c 4096 <"$1")"; exit 21; }
# Prints `yes` if any process has the file of descriptor 7 open for writing. Candidates are found by path, and
# confirmed by inode. `self` is used because `$$` is the outer shell, which lacks that descriptor.
written() {
  # shellcheck disable=SC2012 # one process for all links, and the name of each is a number
  ls -l /proc/[0-9]*/fd 2>/dev/null | while IFS= read -r line; do
    case $line in
      /proc/*/fd:) of=${line%/fd:} ;;
      *" -> $file" | *" -> $file (deleted)")
        line=${line%% -> *}
        number=${line##* }
        # Skip a line without a numeric PID and descriptor, which a newline in a file name could produce.
        case ${of#/proc/}$number in *[!0-9]*) continue ;; esac
        [ "$of/fd/$number" -ef /proc/self/fd/7 ] || continue
        # The lowest two bits of `flags` are the access mode: read, write or both (proc(5), /proc/PID/fdinfo).
        case $(grep '^flags:' "$of/fdinfo/$number" 2>/dev/null) in *[1256]) echo yes; break ;; esac
        ;;
    esac
  done
}
mkdir -p -- "$own" && chmod 0700 -- "$own" && exec 9<>"$lock" || exit 23
# Try for two more seconds: on a busy host, a run that has just ended may still hold the lock.
later() { sleep 1 && flock -n 9; }
flock -n 9 || later || later || locked_by "$lock"
[ ! -L "$file" ] && exec 8<>"$file" && exec 7<"$file" || exit 23
if ! flock -n 8; then
  exec 8>&-
  [ -z "$(written)" ] || locked_by "$file"
  exec 8<>"$lock.new" && flock -n 8 && mv -f -T -- "$lock.new" "$file" || exit 23
  # Check again, because a run of an earlier version may have opened the old lock file just before it was
  # replaced.
  [ -z "$(written)" ] || locked_by "$file"
fi
exec 7<&-
chmod 0600 -- "$file" || exit 23
trap ': >"$lock"; : >"$file"; exit 0' EXIT HUP INT TERM
printf '%s\n' "$3" >"$lock" && printf '%s\n' "$3" >"$file" || exit 23
echo ready
# Hold the lock until stdin ends or no byte arrives in time. Child processes close its descriptors, so that
# they cannot keep it held.
while beat=$(exec 8>&- 9>&-; exec timeout "$4" head -c 1) && [ -n "$beat" ]; do :; done
