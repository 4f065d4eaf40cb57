# Locks a service against other runs of etcd-deploy while heartbeats arrive on stdin.
# Arguments: directory, service, the holder (base64), seconds without a heartbeat until the lock is released.
# Prints `ready` once it has the lock, or prints `locked-by HOLDER` and exits with 21. Exits with 22 if the
# host has no flock, and with 23 if the lock file cannot be written.
#
# The directory is not /run/lock, where any user could take the lock or plant a link. Read access is enough to
# lock a file, so the real lock is in a directory that only root can enter.

lock_dir=$1/etcd-deploy
lock=$lock_dir/$2.lock
command -v flock >/dev/null || { echo no-flock; exit 22; }
. lib/path-checks.sh

require_private "$1"
mkdir -p -- "$lock_dir" && chmod 0700 -- "$lock_dir" && exec 9<>"$lock" || exit 23
# Try for two more seconds: on a busy host, a run that has just ended may still hold the lock.
retry_lock() { sleep 1 && flock -n 9; }
flock -n 9 || retry_lock || retry_lock || { echo "locked-by $(head -c 4096 <"$lock")"; exit 21; }
trap ': >"$lock"; exit 0' EXIT HUP INT TERM
printf '%s\n' "$3" >"$lock" || exit 23
echo ready
# Hold the lock until stdin ends or no byte arrives in time. Child processes close its descriptor, so that
# they cannot keep it held.
while heartbeat=$(exec 9>&-; exec timeout "$4" head -c 1) && [ -n "$heartbeat" ]; do :; done
