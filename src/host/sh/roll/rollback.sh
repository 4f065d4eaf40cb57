#!/bin/sh
# Left by etcd-deploy while it changes this member: puts the binaries, unit and certificates that were here before
# back and restarts the service. The data is not changed: it only gets its former owner and place back.
# A move of data is kept instead if the member serves from its new place.

# The rollback script. start-rollback-timer.sh stores it on the host as `previous/revert` in the state
# directory, beside the backup, and systemd runs it without arguments. It prints one line for the journal.
# It may be killed at any point and run again, because `previous/` is removed last. The backup consists of:
# - `places`: four lines with the service, bin-dir, unit directory, and etcd's earlier start time (or 0)
# - `files`: a line NAME<TAB>PATH for each file. Its copy is NAME, which is missing if PATH did not exist.
# - `link-TOOL`: the old target of each symlink in bin-dir
# - `swapped`: exists once the change has begun to replace files
# - `hand-over`: exists if the change migrated the member to another unit or service user
# - `pairs`: the keys and certificates that were replaced at paths which another tool chose
# Next to the backup, `next/` has the files that the change installs. `.done` is the backup's name at the end.

# systemd starts this script, so it sets the locale and PATH that other scripts get from src/ssh/shell.ts.
LC_ALL=C SYSTEMD_COLORS=0 SYSTEMD_PAGER='' PATH=$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
export LC_ALL SYSTEMD_COLORS SYSTEMD_PAGER PATH
state_dir=$(cd -- "$(dirname -- "$0")/.." && pwd) || exit 1
. lib/member-change.sh
. lib/unit-migration.sh
. lib/move.sh
. lib/adopted-pairs.sh
. lib/dependents.sh

# Only a run of etcd-deploy or another rollback can hold this lock.
lock_state_dir
backup=$state_dir/previous
has_unconfirmed_change || exit 0
{ IFS= read -r service; IFS= read -r bin_dir; IFS= read -r unit_dir; IFS= read -r start_before_change; } <"$backup/places" ||
  fail 1 "cannot read $backup/places"
tab=$(printf '\t') changed_service=$service
require_private "$bin_dir" "$unit_dir"
while IFS=$tab read -r name path; do require_private "${path%/*}/"; done <"$backup/files"

# Do not rewrite unchanged files: a new timestamp on the CA file would suggest that etcd has not loaded it.
digest_and_permissions() { sha256sum <"$1" && stat -c '%a %u %g' -- "$1"; }
are_identical() { [ -f "$1" ] && [ -f "$2" ] && [ "$(digest_and_permissions "$1")" = "$(digest_and_permissions "$2")" ]; }
# `restore_symlink TOOL TARGET` points a tool in bin-dir at TARGET, unless the tool is still the regular file
# that was saved as TARGET. The mv of uutils refuses to replace a file with a symlink to the same inode.
restore_symlink() {
  [ -L "$bin_dir/$1" ] || [ ! "$bin_dir/$1" -ef "$bin_dir/$2" ] || return 0
  ln -s -f -T -- "$2" "$bin_dir/.link-$1" && durable_rename "$bin_dir/.link-$1" "$bin_dir/$1"
}
restore_backup() {
  # Delete the staged files first, to free space in case the disk is full.
  durable_remove -r "$state_dir/next"
  record_dependents "$service" || :
  [ ! -f "$backup/hand-over" ] || (undo_unit_migration) || fail 1 'cannot give the data back to its former user'
  move_back || fail 1 'cannot move the data back'
  while IFS=$tab read -r name path; do
    set_temp_file "$path"
    durable_remove "$temp_file"
    ! are_identical "$backup/$name" "$path" || continue
    [ ! -f "$backup/$name" ] || { cp -p -- "$backup/$name" "$temp_file" && sync_paths "$temp_file"; } || fail 1 "cannot write $temp_file"
  done <"$backup/files"
  for tool in etcd etcdctl etcdutl; do
    if [ -f "$backup/link-$tool" ]; then
      restore_symlink "$tool" "$(cat -- "$backup/link-$tool")" || fail 1 "cannot put $bin_dir/$tool back"
    elif [ -L "$bin_dir/$tool" ]; then
      durable_remove "$bin_dir/$tool"
    fi
  done
  while IFS=$tab read -r name path; do
    set_temp_file "$path"
    ! are_identical "$backup/$name" "$path" || continue
    if [ -f "$backup/$name" ]; then durable_rename "$temp_file" "$path"; else durable_remove "$path"; fi || fail 1 "cannot put $path back"
  done <"$backup/files"
  each_key_pair "$backup/pairs" install_key_pair "$backup" || fail 1 'cannot put the key and certificate back'
  systemctl daemon-reload
  # If the change renamed the service, the old name applies again.
  service=$(current_service "$service" "$state_dir")
  [ "$service" = "$changed_service" ] || durable_enable "$service" || fail 1 "cannot enable $service"
  message="the change of $service was not confirmed: what was here before is back"
  # Skip the restart if etcd has been running since before the change, because it never loaded the new files.
  [ "$start_before_change" = 0 ] || [ "$(main_start_time "$service")" != "$start_before_change" ] || return 0
  start_before_restart=$(service_property "$service" ExecMainStartTimestampMonotonic)
  systemctl reset-failed -- "$service.service" 2>/dev/null
  systemctl restart --no-block -- "$service.service" || fail 1 "cannot restart $service"
  message="$message, and the service restarts"
}

message='the change was taken back before it had begun' result=reverted start_before_restart=
if is_serving_after_move; then message="$service serves from the new place of its data, which stays there" result=confirmed
else
  write_outcome reverting || fail 1 "cannot write in $state_dir"
  [ ! -e "$backup/swapped" ] || restore_backup
fi
# Record the result, and the start time by which a waiting run tells the old process from the restarted one.
finish_change $result "$start_before_restart" || fail 1 "cannot write in $state_dir"
durable_remove -r "$state_dir/.done" "$state_dir/next"
start_dependents "$service"
echo "$message"
rollback_unit=etcd-deploy-revert-$changed_service
systemctl stop -- "$rollback_unit.timer" 2>/dev/null
durable_remove "$unit_dir/multi-user.target.wants/$rollback_unit.service" "$unit_dir/$rollback_unit.service"
systemctl daemon-reload
exit 0
