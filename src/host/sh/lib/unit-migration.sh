# Migrates a member to a new systemd unit, and back on a rollback. The new unit may have another service name
# or user, or replace a unit that another tool wrote. The caller must include lib/member-change.sh and lock
# the state directory.
#
# The file `hand-over` describes the migration, with one line for each variable in read_migration (`key` is
# the path of the TLS private key). Any further lines are obsolete files to delete.

. lib/as-user.sh
. lib/each-line.sh
. lib/with-group.sh

read_migration() {
  for _name in old_service old_user new_service new_user unit_dir data_dir wal_dir key; do
    IFS= read -r "${_name?}" || return 1
  done
}
# `chown_data FROM TO` changes the owner of the data. It follows no symlinks and changes only files that FROM
# owns, so that neither user can take over a third user's files.
# shellcheck disable=SC2154 # read_migration sets them
chown_data() {
  for _dir_path in "$data_dir" ${wal_dir:+"$wal_dir"}; do
    # shellcheck disable=SC2086 # word splitting is intended
    if [ "$1" = "$2" ]; then set_run_as "$1" && $run_as chmod 0700 -- "$_dir_path" && call_as "$run_as" sync_paths "$_dir_path/"; continue; fi
    enter_private_parent "$_dir_path" && cd -P "./$base_name" && chmod 0700 . &&
      chown -R -P -h --from="$1" -- "$(owner_and_group "$2")" . || return 1
    set_run_as "$2" && call_as "$run_as" sync_data_dir . || return 1
  done
}
# Saves a copy of a file in `replaced/` in the state directory, which remains after the change.
copy_for_operator() {
  [ ! -f "$1" ] ||
    { durable_mkdir "$state_dir/replaced" && cp -p -- "$1" "$state_dir/replaced/" && sync_new_file "$state_dir/replaced/${1##*/}"; }
}
back_up_obsolete_file() {
  [ -f "$1" ] || return 0
  _count=$((_count + 1))
  require_private "${1%/*}/"
  copy_for_operator "$1" && cp -p -- "$1" "$_backup/obsolete-$_count" && printf 'obsolete-%s\t%s\n' "$_count" "$1" >>"$_backup/files"
}

# Stops the old unit first, so that two processes never share the data, and then installs the new unit from
# `next/`. Fails unless the change has begun (`previous/swapped`) and is neither confirmed nor rolled back.
# shellcheck disable=SC2154 # read_migration sets them
migrate_unit() {
  _backup=$state_dir/previous _count=0
  [ -e "$_backup/swapped" ] && [ -z "$(read_outcome)" ] && read_migration <"$state_dir/next/hand-over" || return 1
  _obsolete=$(tail -n +9 -- "$state_dir/next/hand-over") _new_unit=$unit_dir/$new_service.service
  require_private "$unit_dir" "${key%/*}/"
  # Check the paths before stopping the member: if changing the owner is refused, the rollback would fail too.
  [ "$old_user" = "$new_user" ] || require_private "${data_dir%/*}/" ${wal_dir:+"${wal_dir%/*}/"}
  each_line "$_obsolete" back_up_obsolete_file || return 1
  set_temp_file "$_new_unit"
  copy_for_operator "$_new_unit" && cp -- "$state_dir/next/new-unit" "$temp_file" && chmod 0644 -- "$temp_file" || return 1
  sync_paths "$temp_file" "$_backup"/* "$_backup" && durable_rename "$state_dir/next/hand-over" "$_backup/hand-over" || return 1

  systemctl stop -- "$old_service.service" && chown_data "$old_user" "$new_user" || return 1
  chown -h -- "$(owner_and_group "$new_user")" "$key" && chmod 0600 -- "$key" && sync_paths "$key" || return 1
  [ "$old_service" = "$new_service" ] || durable_disable "$old_service" --no-reload || return 1
  durable_rename "$temp_file" "$_new_unit" || return 1
  each_line "$_obsolete" durable_remove || return 1
  # No daemon-reload is needed for the new unit file, because enabling the service also reloads systemd.
  durable_enable "$new_service"
}

# Stops the member and returns its data to the former service user. The caller then restores the old unit.
undo_unit_migration() {
  read_migration <"$state_dir/previous/hand-over" || return 1
  [ "$(service_property "$new_service" LoadState)" = not-found ] || systemctl stop -- "$new_service.service" || return 1
  [ "$old_service" = "$new_service" ] || durable_remove "$unit_dir/multi-user.target.wants/$new_service.service"
  chown_data "$new_user" "$old_user"
}
