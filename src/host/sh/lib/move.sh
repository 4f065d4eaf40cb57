# Moves a member's directories as part of an unconfirmed change, and back. The caller must include
# lib/member-change.sh, lock the state directory, and set `$service` and `$units`.
#
# These files in `previous/` record a move. Each is synced before the step that depends on it:
# - `moves` has one line each for the service user and a timestamp.
# - `move-1` and `move-2` have one line each for the old and new path of a directory that may have been moved.
# - `arrived` exists once all directories and the new unit are in place.

# shellcheck disable=SC2030,SC2031 # on_folder's parts run in its subshell

. lib/as-user.sh
. lib/sha256.sh

# `on_folder ACT FROM TO` works on one directory as the service user, so that a link in it cannot lead to
# other users' files. ACT is `check`, `there` or `back`. Each may be interrupted anywhere, and repeated.
# A copy to another disk is compared with its original, which is kept under a new name; that name is printed.
on_folder() (
  exec 8<&-
  act=$1 from=$2 to=$3
  { IFS= read -r user && IFS= read -r when; } <"$state/previous/moves" || exit 1
  as_user "$user" || stop 1 'the host has neither setpriv nor runuser'
  actor=$as
  [ "$act" != back ] || finish_copy "$to" "$from"
  finish_copy "$from" "$to"
  [ -e "$from" ] || [ -e "$to" ] || stop 1 "neither $from nor $to exists"
  [ ! -e "$from" ] || [ ! -e "$to" ] || stop 1 "both $from and $to exist"
  case $act in
    there) move_folder "$from" "$to" ;;
    back)
      # When moving data back from another disk, reuse the original directory only if it still equals the
      # copy. Otherwise the member has written and voted since the move, and the copy must be moved back.
      if [ -e "$to" ] && [ -e "$from.moved-$when" ] && [ "$(sums_of "$to")" = "$(sums_of "$from.moved-$when")" ]; then
        rename_folder "$to" "$to.moving"
        rename_folder "$from.moved-$when" "$from"
      fi
      move_folder "$to" "$from"
      durable_remove -r "$to.moving" ;;
  esac
)

# The next five functions (sums_of to move_folder) are helpers of on_folder. Call them only from there: on a
# failure they call `exit`, which is meant to end only on_folder's subshell.
sums_of() {
  # shellcheck disable=SC2016,SC2086 # the inner shell expands it; word splitting is intended
  $actor sh -c 'cd -- "$1" && for each in * */*; do [ ! -f "$each" ] || { echo "$each" && $0 <"$each"; }; done' "$hasher" "$1"
}
rename_folder() {
  [ ! -e "$2" ] || stop 1 "$2 already exists"
  durable_rename "$1" "$2" || exit 1
}
# Finishes an interrupted move to another disk, if the copy is complete. Only a renamed original shows that: a
# missing one may just be on an unmounted disk.
finish_copy() {
  for original in "$1".moved-*; do :; done
  [ -e "$1" ] || [ -e "$2" ] || [ ! -e "$original" ] || [ ! -e "$2.moving" ] || rename_folder "$2.moving" "$2"
}
# Prints the device and mount ID of a directory, to decide whether a rename is possible. Between two bind
# mounts of one disk, mv would copy without a sync.
mount_with() { stat -L -c %d -- "$1/" && grep -s '^mnt_id:' /proc/self/fdinfo/0 <"$1/"; }
move_folder() {
  [ -e "$1" ] || return 0
  if [ "$(mount_with "$1")" = "$(mount_with "${2%/*}")" ]; then rename_folder "$1" "$2"; return; fi
  durable_remove -r "$2.moving" || exit 1
  # shellcheck disable=SC2086 # word splitting is intended
  $actor cp -a -- "$1" "$2.moving" || { durable_remove -r "$2.moving"; exit 1; }
  [ "$(sums_of "$1")" = "$(sums_of "$2.moving")" ] || stop 1 "the copy $2.moving differs from $1"
  { flush_data "$2.moving" && flush_names "$2.moving"; } || exit 1
  rename_folder "$1" "$1.moved-$when"
  rename_folder "$2.moving" "$2"
  echo "$1.moved-$when"
}

# `put_unit` replaces the service's unit with the text on stdin.
# shellcheck disable=SC2154 # the script sets them
put_unit() {
  beside "$units/$service.service"
  cat >"$temp" && chmod 0644 -- "$temp" && durable_install "$temp" "$units/$service.service" && systemctl daemon-reload
}

# Stops the member and blocks every start of its unit, even after a reboot. If etcd started while a directory
# is missing, it would create a new, empty one.
stop_for_move() {
  _unit=$units/$service.service _fence='AssertPathExists=!/'
  [ ! -f "$_unit" ] || grep -q -x -F -e "$_fence" -- "$_unit" ||
    { cat -- "$_unit" && printf '\n%s' '[Unit]' '# etcd-deploy is moving the data of this member.' "$_fence" && echo; } | put_unit || return 1
  # Stop the service only if it is running. At boot, a stop would cancel the start of the units that wait for
  # etcd.
  case $(property "$service" ActiveState) in inactive | failed) ;; *) systemctl stop -- "$service.service" ;; esac
}

# Succeeds if the member has joined the cluster from its new directories, in which case the move is kept.
has_arrived() { [ -f "$state/previous/arrived" ] && [ "$(property "$service" ActiveState)" = active ]; }

# Moves the directories back in reverse order. The caller then restores the unit.
move_back() {
  durable_remove "$state/previous/arrived" || return 1
  for _step in "$state/previous/move-2" "$state/previous/move-1"; do
    [ -f "$_step" ] || continue
    { IFS= read -r _from && IFS= read -r _to; } <"$_step" && stop_for_move && on_folder back "$_from" "$_to" &&
      durable_remove "$_step" || return 1
  done
}
