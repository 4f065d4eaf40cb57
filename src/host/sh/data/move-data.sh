# Stops an etcd member, moves its data and WAL directories, and starts it with the new unit file that the
# run has already uploaded as `next/unit` in the state directory. The systemd timer that rolls back an
# unconfirmed change must already be running.
# A directory that moves to another disk is copied, and its original is kept under a new name. The script
# prints the paths of those originals.
#
# The script finishes even if the CI runner disconnects. On any exit it starts the rollback unit, which keeps
# the move if the member is serving and undoes it otherwise. If the script is killed, the timer or the next
# boot starts the rollback unit.
# Arguments: state directory, rollback unit, unit directory, service, seconds to wait for etcd to start, then
# the old and the new path (FROM TO) of at most two directories, in the order in which to move them.
# Exit codes: 21 no timer runs, 22 a directory cannot be moved, 23 etcd did not start, 24 it was not ready in
# time.

state=$1 revert=$2 units=$3 service=$4 seconds=$5
shift 5
. lib/member-change.sh
. lib/move.sh
. lib/dependents.sh

trap '' HUP PIPE
take_lock
guard "$units"
previous=$state/previous
unconfirmed && [ -z "$(outcome)" ] && systemctl is-active --quiet -- "$revert.timer" || exit 21
trap 'systemctl start --no-block -- "$revert.service" 8<&- 9>&-' EXIT
trap 'exit 143' INT TERM
[ -f "$state/next/moves" ] || exit 21

all_free() { while [ $# -ge 2 ]; do [ ! -e "$2" ] || stop 22 "$2 already exists"; shift 2; done; }
all_writable() { while [ $# -ge 2 ]; do [ ! -e "$1" ] || [ -w "$1" ] || stop 22 "$1 is on a read-only file system"; shift 2; done; }
# Refuse to move from a read-only file system: after a failed move, the member must be able to start there.
all_writable "$@"
# Require unused destinations only if the member is running. An older version of the action may have partly
# moved a stopped member without recording it.
[ "$(started "$service")" = 0 ] || all_free "$@"
{ : >"$previous/swapped" && flush_new "$previous/swapped" && durable_rename "$state/next/moves" "$previous/moves"; } || exit 1
{ note_dependents "$service" && stop_for_move; } || exit 1

step=0
while [ $# -ge 2 ]; do
  step=$((step + 1))
  on_folder check "$1" "$2" || exit 22
  # Record the old and the new path, so that later runs can find old data at a path that is no longer in the
  # unit.
  { printf '%s\n' "$1" "$2" >>"$state/data-folders" && flush_new "$state/data-folders"; } || exit 1
  printf '%s\n' "$1" "$2" | durable_write "$previous/move-$step" || exit 1
  on_folder there "$1" "$2" || exit 22
  shift 2
done

{ put_unit <"$state/next/unit" && : >"$previous/arrived" && flush_new "$previous/arrived" &&
  durable_enable "$service" --no-reload; } || exit 1
systemctl reset-failed -- "$service.service" 2>/dev/null
# The unit has Type=notify, so the start ends once the member has joined the cluster.
timeout "$seconds" systemctl start -- "$service.service" 2>/dev/null
case $? in 0) ;; 124) exit 24 ;; *) exit 23 ;; esac
