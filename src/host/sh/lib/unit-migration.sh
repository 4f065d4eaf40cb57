# Moves a member to a new systemd unit, and back on a rollback. The new unit may have another service name or
# user, or replace one that another tool wrote. The caller must include lib/member-change.sh and lock the state
# directory.
#
# The file `hand-over` describes the move, with one line each for: old service, old user, new service, new
# user, unit directory, data-dir, wal-dir, and the path of the TLS private key. Any further lines are files to
# delete.

. lib/as-user.sh
. lib/each-line.sh
. lib/with-group.sh

read_hand_over() {
  for _name in old_service old_user new_service new_user units data wal key; do
    IFS= read -r "${_name?}" || return 1
  done
}
# `give_data FROM TO` changes the owner of the data. It follows no symlinks and changes only files that FROM
# owns, so that neither user can take over a third user's files.
# shellcheck disable=SC2154 # read_hand_over sets them
give_data() {
  for _folder in "$data" ${wal:+"$wal"}; do
    # shellcheck disable=SC2086 # word splitting is intended
    if [ "$1" = "$2" ]; then as_user "$1" && $as chmod 0700 -- "$_folder" && acting_as "$as" flush "$_folder/"; continue; fi
    approach "$_folder" && cd -P "./$last" && chmod 0700 . && chown -R -P -h --from="$1" -- "$(with_group "$2")" . || return 1
    as_user "$2" && acting_as "$as" flush_data . || return 1
  done
}
# `keep_copy PATH` saves a copy of a file in `replaced/` in the state directory. The copy is for operators,
# and remains after the change.
keep_copy() {
  [ ! -f "$1" ] || { durable_mkdir "$state/replaced" && cp -p -- "$1" "$state/replaced/" && flush_new "$state/replaced/${1##*/}"; }
}
save_obsolete() {
  [ -f "$1" ] || return 0
  _count=$((_count + 1))
  guard "${1%/*}/"
  keep_copy "$1" && cp -p -- "$1" "$_saved/obsolete-$_count" && printf 'obsolete-%s\t%s\n' "$_count" "$1" >>"$_saved/files"
}

# Stops the member under its former unit, so that two processes never share the data, and installs the new one.
# shellcheck disable=SC2154 # read_hand_over sets them
hand_over() {
  _saved=$state/previous _count=0
  [ -e "$_saved/swapped" ] && [ -z "$(outcome)" ] && read_hand_over <"$state/next/hand-over" || return 1
  _obsolete=$(tail -n +9 -- "$state/next/hand-over") _new=$units/$new_service.service
  guard "$units" "${key%/*}/"
  # Check the paths before stopping the member: if changing the owner is refused, the rollback would fail too.
  [ "$old_user" = "$new_user" ] || guard "${data%/*}/" ${wal:+"${wal%/*}/"}
  each_line "$_obsolete" save_obsolete || return 1
  beside "$_new"
  keep_copy "$_new" && cp -- "$state/next/new-unit" "$temp" && chmod 0644 -- "$temp" || return 1
  flush "$temp" "$_saved"/* "$_saved" && durable_rename "$state/next/hand-over" "$_saved/hand-over" || return 1

  systemctl stop -- "$old_service.service" && give_data "$old_user" "$new_user" || return 1
  chown -h -- "$(with_group "$new_user")" "$key" && chmod 0600 -- "$key" && flush "$key" || return 1
  [ "$old_service" = "$new_service" ] || durable_disable "$old_service" --no-reload || return 1
  durable_rename "$temp" "$_new" || return 1
  each_line "$_obsolete" durable_remove || return 1
  # No daemon-reload is needed for the new unit file, because enabling the service also reloads systemd.
  durable_enable "$new_service"
}

# Stops the member and returns its data to the former service user. The caller then restores the old unit.
hand_back() {
  read_hand_over <"$state/previous/hand-over" || return 1
  [ "$(property "$new_service" LoadState)" = not-found ] || systemctl stop -- "$new_service.service" || return 1
  [ "$old_service" = "$new_service" ] || durable_remove "$units/multi-user.target.wants/$new_service.service"
  give_data "$new_user" "$old_user"
}
