# `each_temporary_path FUNCTION` calls the function with each of etcd-deploy's temporary files, directories
# and units on the host. They remain after a power loss or an interrupted run, and some contain a key or a
# snapshot. All services are included, because a run that renames a service leaves them under the new name.
# The caller sets $state_dir, $bin_dir, $ca_dir, $unit_dir and $data_dir, and $wal_dir and $snapshot_dir,
# which may be empty.

path_exists() { [ -e "$1" ] || [ -L "$1" ]; }
each_temporary_path() {
  _callback=$1 _ancestor=$bin_dir/ _state_root=${state_dir%/*} _has_unconfirmed=no
  set -- "${_state_root%/*}"/.etcd-deploy-scratch-* "${_state_root%/*}"/.etcd-deploy-judge-* "$_state_root"/.*.loaded.part \
    "$bin_dir"/.etcd/.upload-* "$ca_dir"/.*.etcd-deploy-[0-9]* \
    "$data_dir/.etcd-deploy-sync" ${wal_dir:+"$wal_dir/.etcd-deploy-sync" "${wal_dir%/*}/.etcd-deploy-sync"} \
    ${snapshot_dir:+"$snapshot_dir"/.etcd-deploy-snapshot-* "$snapshot_dir/.in-use.part"}
  for _path in "$unit_dir" "$unit_dir"/*.service.d; do
    set -- "$@" "$_path"/.*.etcd-deploy-unit "$_path"/.*.etcd-deploy-[0-9]* "$_path"/etcd-deploy-*.conf.part
  done
  for _path in "$_state_root"/*; do
    # `.done` is the backup of a change that has since been confirmed. It may contain an old private key.
    set -- "$@" "$_path/.done"
    [ -f "$_path/authentication/cluster" ] || set -- "$@" "$_path/authentication"
    # `previous` exists while a change to this service is unconfirmed. Skip the files of that change, because
    # its rollback can start at any time, and deletes them itself.
    if [ -d "$_path/previous" ]; then _has_unconfirmed=yes; continue; fi
    set -- "$@" "$_path/next" "$_path/.previous" "$_path"/*.part "$_path"/.*.etcd-deploy-[0-9]*
  done
  [ $_has_unconfirmed = yes ] || set -- "$@" "$bin_dir"/.link-etcd* "$bin_dir"/.etcd/.link-etcd* \
    "$ca_dir"/.*.etcd-deploy-roll "$unit_dir"/.*.etcd-deploy-roll "$unit_dir"/*.service.d/.*.etcd-deploy-roll
  for _path in "$unit_dir"/etcd-deploy-revert-*.service* "$unit_dir"/multi-user.target.wants/etcd-deploy-revert-*.service; do
    _service=${_path##*/etcd-deploy-revert-}
    [ -d "$_state_root/${_service%.service*}/previous" ] || set -- "$@" "$_path"
  done
  # Search every parent of bin-dir too, because a new etcd release is tested in the nearest one that exists.
  while case $_ancestor in */*) ;; *) false ;; esac; do
    _ancestor=${_ancestor%/*}
    set -- "$@" "$_ancestor"/.etcd-deploy-scratch-*
  done
  # `.etcd-deploy-in-*` are symlinks to other directories that hold temporary files (lib/marked-directory.sh).
  for _path in "$@" "${_state_root%/*}"/.etcd-deploy-in-*; do ! path_exists "$_path" || "$_callback" "$_path"; done
}
