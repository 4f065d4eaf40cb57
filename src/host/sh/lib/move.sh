# Moves a member's data and WAL directories, and moves them back on a rollback. The caller must include
# lib/member-change.sh, lock the state directory, and set `$service` and `$unit_dir`.
#
# These files in `previous/` record a move. Each is synced before the step that depends on it:
# - `moves` has one line each for the service user and a timestamp.
# - `move-1` and `move-2` have one line each for the old and new path of a directory that may have been moved.
# - `arrived` exists once all directories and the new unit are in place.

# shellcheck disable=SC2030,SC2031 # run_move_step's helpers run in its subshell

. lib/as-user.sh
. lib/sha256.sh

# `run_move_step ACTION FROM TO` works on one directory as the service user, so that a symlink in it cannot
# lead to other users' files. ACTION is `check`, `forward` or `back`, and each is safe to repeat.
# A move to another disk copies to TO.moving, verifies the copy, renames FROM to FROM.moved-TIMESTAMP and the
# copy to TO, and prints the new name of the original.
run_move_step() (
  action=$1 from=$2 to=$3
  { IFS= read -r user && IFS= read -r timestamp; } <"$state_dir/previous/moves" || exit 1
  set_run_as "$user" || fail 1 'the host has neither setpriv nor runuser'
  user_prefix=$run_as
  [ "$action" != back ] || finish_interrupted_copy "$to" "$from"
  finish_interrupted_copy "$from" "$to"
  [ -e "$from" ] || [ -e "$to" ] || fail 1 "neither $from nor $to exists"
  [ ! -e "$from" ] || [ ! -e "$to" ] || fail 1 "both $from and $to exist"
  case $action in
    forward) move_directory "$from" "$to" ;;
    back)
      # When moving data back from another disk, reuse the original directory only if it still equals the
      # copy. Otherwise the member has written and voted since the move, and the copy must be moved back.
      if [ -e "$to" ] && [ -e "$from.moved-$timestamp" ] && [ "$(checksums_of "$to")" = "$(checksums_of "$from.moved-$timestamp")" ]; then
        rename_directory "$to" "$to.moving"
        rename_directory "$from.moved-$timestamp" "$from"
      fi
      move_directory "$to" "$from"
      durable_remove -r "$to.moving" ;;
  esac
)

# The next five functions are only for run_move_step: on a failure, their `exit` ends its subshell.
checksums_of() {
  # shellcheck disable=SC2016,SC2086 # the inner shell expands it; word splitting is intended
  $user_prefix sh -c 'cd -- "$1" && for each in * */*; do [ ! -f "$each" ] || { echo "$each" && $0 <"$each"; }; done' "$sha256_command" "$1"
}
rename_directory() {
  [ ! -e "$2" ] || fail 1 "$2 already exists"
  durable_rename "$1" "$2" || exit 1
}
# Finishes an interrupted move to another disk, if the copy is complete. Only a renamed original shows that: a
# missing one may just be on an unmounted disk.
finish_interrupted_copy() {
  for original in "$1".moved-*; do :; done
  [ -e "$1" ] || [ -e "$2" ] || [ ! -e "$original" ] || [ ! -e "$2.moving" ] || rename_directory "$2.moving" "$2"
}
# Prints the device and mount ID of a directory, to decide whether a rename is possible. Between two bind
# mounts of one disk, mv would copy without a sync.
mount_identity() { stat -L -c %d -- "$1/" && grep -s '^mnt_id:' /proc/self/fdinfo/0 <"$1/"; }
move_directory() {
  [ -e "$1" ] || return 0
  if [ "$(mount_identity "$1")" = "$(mount_identity "${2%/*}")" ]; then rename_directory "$1" "$2"; return; fi
  durable_remove -r "$2.moving" || exit 1
  # shellcheck disable=SC2086 # word splitting is intended
  $user_prefix cp -a -- "$1" "$2.moving" || { durable_remove -r "$2.moving"; exit 1; }
  [ "$(checksums_of "$1")" = "$(checksums_of "$2.moving")" ] || fail 1 "the copy $2.moving differs from $1"
  { sync_data_dir "$2.moving" && sync_parents "$2.moving"; } || exit 1
  rename_directory "$1" "$1.moved-$timestamp"
  rename_directory "$2.moving" "$2"
  echo "$1.moved-$timestamp"
}

# `install_unit` replaces the service's unit with the text on stdin.
# shellcheck disable=SC2154 # the script sets them
install_unit() {
  set_temp_file "$unit_dir/$service.service"
  cat >"$temp_file" && chmod 0644 -- "$temp_file" && durable_install "$temp_file" "$unit_dir/$service.service" && systemctl daemon-reload
}

# Stops the member and blocks every start of its unit, even after a reboot. If etcd started while a directory
# is missing, it would create a new, empty one.
stop_for_move() {
  _unit=$unit_dir/$service.service _never_true='AssertPathExists=!/'
  [ ! -f "$_unit" ] || grep -q -x -F -e "$_never_true" -- "$_unit" ||
    { cat -- "$_unit" && printf '\n%s' '[Unit]' '# etcd-deploy is moving the data of this member.' "$_never_true" && echo; } |
    install_unit || return 1
  # Stop the service only if it runs. At boot, a stop would cancel the start of the units that wait for etcd.
  case $(service_property "$service" ActiveState) in inactive | failed) ;; *) systemctl stop -- "$service.service" ;; esac
}

# Succeeds if the member has joined the cluster from its new directories, in which case the move is kept.
is_serving_after_move() { [ -f "$state_dir/previous/arrived" ] && [ "$(service_property "$service" ActiveState)" = active ]; }

# Moves the directories back in reverse order. The caller then restores the unit.
move_back() {
  durable_remove "$state_dir/previous/arrived" || return 1
  for _move_file in "$state_dir/previous/move-2" "$state_dir/previous/move-1"; do
    [ -f "$_move_file" ] || continue
    { IFS= read -r _from && IFS= read -r _to; } <"$_move_file" && stop_for_move && run_move_step back "$_from" "$_to" &&
      durable_remove "$_move_file" || return 1
  done
}
