# Stops a member, moves its data and WAL directories, and starts it with the new unit file, which must already
# be `next/unit` in the state directory. The rollback timer must be running (roll/start-rollback-timer.sh).
# A directory that moves to another disk is copied, and the script prints the new name of its original.
#
# The script finishes even if the CI runner disconnects. On any exit it starts the rollback unit, which keeps
# the move if the member is serving and undoes it otherwise. If the script is killed, the timer or the next
# boot starts the rollback unit.
# Arguments: state directory, rollback unit, unit directory, service, seconds to wait for etcd to start, then
# the old and the new path (FROM TO) of at most two directories, in the order in which to move them.
# Exit codes: 21 no timer runs, 22 a directory cannot be moved, 23 etcd did not start, 24 it timed out.

state_dir=$1 rollback_unit=$2 unit_dir=$3 service=$4 seconds=$5
shift 5
# A change is unconfirmed while its backup `previous/` exists, and has no outcome until a rollback begins.
. lib/member-change.sh
. lib/move.sh
. lib/dependents.sh

trap '' HUP PIPE
lock_state_dir
require_private "$unit_dir"
backup=$state_dir/previous
has_unconfirmed_change && [ -z "$(read_outcome)" ] && systemctl is-active --quiet -- "$rollback_unit.timer" || exit 21
trap 'systemctl start --no-block -- "$rollback_unit.service" 9>&-' EXIT
trap 'exit 143' INT TERM
# The file `moves` has two lines: the service user, and the timestamp for the names of renamed directories.
[ -f "$state_dir/next/moves" ] || exit 21

require_unused_targets() { while [ $# -ge 2 ]; do [ ! -e "$2" ] || fail 22 "$2 already exists"; shift 2; done; }
require_writable_sources() { while [ $# -ge 2 ]; do [ ! -e "$1" ] || [ -w "$1" ] || fail 22 "$1 is on a read-only file system"; shift 2; done; }
# Refuse to move from a read-only file system: after a failed move, the member must be able to start there.
require_writable_sources "$@"
# Require unused destinations only if the member is running. A stopped member's data may be partly moved,
# without a record of that move.
[ "$(main_start_time "$service")" = 0 ] || require_unused_targets "$@"
# `swapped` tells a rollback that the change has begun, and `arrived` that the move is complete.
{ : >"$backup/swapped" && sync_new_file "$backup/swapped" && durable_rename "$state_dir/next/moves" "$backup/moves"; } || exit 1
{ record_dependents "$service" && stop_for_move; } || exit 1

step=0
while [ $# -ge 2 ]; do
  step=$((step + 1))
  run_move_step check "$1" "$2" || exit 22
  # Record both paths, so that later runs can find old data at a path that is no longer in the unit.
  { printf '%s\n' "$1" "$2" >>"$state_dir/data-folders" && sync_new_file "$state_dir/data-folders"; } || exit 1
  printf '%s\n' "$1" "$2" | durable_write "$backup/move-$step" || exit 1
  run_move_step forward "$1" "$2" || exit 22
  shift 2
done

{ install_unit <"$state_dir/next/unit" && : >"$backup/arrived" && sync_new_file "$backup/arrived" &&
  durable_enable "$service" --no-reload; } || exit 1
systemctl reset-failed -- "$service.service" 2>/dev/null
# The unit has Type=notify, so the start ends once the member has joined the cluster.
timeout "$seconds" systemctl start -- "$service.service" 2>/dev/null
case $? in 0) ;; 124) exit 24 ;; *) exit 23 ;; esac
