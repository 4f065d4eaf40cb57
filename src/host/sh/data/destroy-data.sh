# Renames or deletes a stopped member's data, removes the unit and drop-ins that etcd-deploy wrote, and
# deletes the service's marker files. Prints nothing. Exits with 21 if the data is in use.
# Arguments: state directory, unit directory, service, data-dir, WAL directory or '', cluster ID, timestamp,
# `set-aside` (rename) or `delete`, and `ours` if etcd-deploy wrote the unit.
#
# lib/destroy.sh shifts the first five arguments into variables. It also provides `$state_files` (the names of
# the marker files), `$destroyed_dir` (where the destroy is recorded), and `prepare_directory_access`, which
# sets `$dir_path` to a safe path to the directory, or ends the subshell if the directory is missing.

set -e
. lib/destroy.sh
cluster_id=$1 timestamp=$2 action=$3 owns_unit=$4
lock_state_dir

# shellcheck disable=SC2016 # the inner shell expands it
{ is_stopped && run_in_directory "$data_dir" sh -c '[ ! -f "$0" ] || flock -w 5 3 3<"$0"' member/snap/db; } || exit 21
# Rename before deleting, so that half-deleted data is never mistaken for a member.
remove_data_directory() (
  prepare_directory_access "${1%/*}/"
  directory=$dir_path/${1##*/}
  [ ! -e "$directory" ] || durable_rename "$directory" "$directory.removed-$cluster_id-$timestamp" || exit
  [ "$action" != delete ] || durable_remove -r "$directory.removed-$cluster_id"-*
)
[ -z "$wal_dir" ] || remove_data_directory "$wal_dir"
remove_data_directory "$data_dir/member"
# An unfinished restore may have left data that it built from a snapshot. Delete it: it has no client writes.
(prepare_directory_access "$data_dir" && durable_remove -r "$dir_path/.etcd-deploy-restore")
[ -z "$wal_dir" ] || (prepare_directory_access "${wal_dir%/*}/" && durable_remove -r "$dir_path/${wal_dir##*/}.etcd-deploy-restore")

# Save the unit files in case somebody wants to start the old data again. Copy instead of renaming, because
# the state directory may be on another disk. A drop-in that upgraded another tool's unit, or enabled TLS in
# it, stays in place for a later restore (`keeps_drop_in`).
for file in "$drop_in_dir"/zz-etcd-deploy.* "$drop_in_dir"/zzz-etcd-deploy-join.* ${owns_unit:+"$unit_dir/$service.service"}; do
  case $file in */zz-etcd-deploy.*) ! keeps_drop_in || continue ;; esac
  [ -f "$file" ] || continue
  cp -a -- "$file" "$destroyed_dir/.part"
  durable_install "$destroyed_dir/.part" "$destroyed_dir/${file##*/}"
  durable_remove "$file"
done
durable_remove "$drop_in_dir/etcd-deploy-restore.conf"
set --
for name in $state_files; do set -- "$@" "${state_dir:?}/$name" "$state_dir/$name.part"; done
durable_remove -r "$@" "$state_dir"/turn-*
# Delete the checksums of the files that etcd had loaded.
durable_remove "${state_dir%/*}/.${state_dir##*/}.loaded"
systemctl daemon-reload
# If the service has no unit file left, nothing can start it, so delete the drop-in that blocks its start. A
# packaged unit that the deleted unit overrode still needs that drop-in.
[ "$(service_property "$service" LoadState)" != not-found ] || durable_remove "$block_drop_in"
durable_rmdir "$drop_in_dir"
systemctl reset-failed -- "$service.service" 2>/dev/null || :
# This marker file goes last, because it makes a later run resume the destroy.
durable_remove "$destroyed_dir/unfinished"
