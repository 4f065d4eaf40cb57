# Stops the service for a restore, and kills etcd if it is still running a second after SIGTERM.
# Arguments: state directory, service, service user, data-dir, WAL directory or '', then `kill`, or `wait` if
# etcd must not be killed. lib/restore.sh shifts the first five, and sets `$block_drop_in` to the drop-in that
# keeps the service from starting during the restore. Exits with 23 if that drop-in is missing.
#
# The cluster is unavailable during this step, and etcd may wait seconds for watches, or forever for a lost
# peer. The kill loses nothing that a rollback needs: etcd syncs its WAL before it acknowledges a write, and
# replays it at the next start, as after a power loss. The database has the last writes too, because etcd
# commits it ten times a second by default.

set -e
. lib/restore.sh
. lib/hang-up.sh
if_slow=$1
lock_restore

# Fail if the restore was rolled back while this script waited for the lock.
[ -f "$block_drop_in" ] || fail 23 "$block_drop_in is missing"
pid=$(service_property "$service" MainPID)
[ "$pid" != 0 ] || has_unit || exit 0
# Shorten the shutdown: a background job sends etcd SIGHUP once etcd has closed its WAL and database. That job
# must not inherit the restore's lock, which is descriptor 9.
(exec 9>&-; hang_up_once_closed "$pid")
# Count only the time after etcd got SIGTERM. Units that depend on etcd stop first, with no time limit.
polls_since_sigterm=0
until timeout 0.5 systemctl stop -- "$service.service"; do
  [ $? -eq 124 ] || exit 1
  case $if_slow,$(service_property "$service" SubState) in kill,*-sigterm) polls_since_sigterm=$((polls_since_sigterm + 1)) ;; esac
  [ $polls_since_sigterm -lt 3 ] || systemctl kill --signal=KILL -- "$service.service" || :
done
[ $polls_since_sigterm -lt 3 ] || systemctl reset-failed -- "$service.service" || :
