# `each_temporary FUNCTION` calls the function with each of this action's temporary files, directories and
# units on the host. They remain after a power loss or an interrupted run, and some contain a key or a snapshot.
# All services are included, because a run that renames a service leaves them under the new name.
# The caller sets $state, $bin, $ca, $units and $data, and $wal and $snapshot, which may be empty.

is_there() { [ -e "$1" ] || [ -L "$1" ]; }
each_temporary() {
  _act=$1 _above=$bin/ _states=${state%/*} _is_changing=no
  set -- "${_states%/*}"/.etcd-deploy-scratch-* "${_states%/*}"/.etcd-deploy-judge-* "$_states"/.*.loaded.part \
    "$bin"/.etcd/.upload-* "$ca"/.*.etcd-deploy-[0-9]* \
    "$data/.etcd-deploy-sync" ${wal:+"$wal/.etcd-deploy-sync" "${wal%/*}/.etcd-deploy-sync"} \
    ${snapshot:+"$snapshot"/.etcd-deploy-snapshot-* "$snapshot/.in-use.part"}
  for _path in "$units" "$units"/*.service.d; do
    set -- "$@" "$_path"/.*.etcd-deploy-unit "$_path"/.*.etcd-deploy-[0-9]* "$_path"/etcd-deploy-*.conf.part
  done
  for _path in "$_states"/*; do
    # `.done` holds the files that were saved for rolling back a change that has since been confirmed. It
    # counts as temporary, and may contain an old private key.
    set -- "$@" "$_path/.done"
    [ -f "$_path/authentication/cluster" ] || set -- "$@" "$_path/authentication"
    # `previous` exists while a change to this service is unconfirmed. Skip the files of that change, because
    # its rollback can start at any time, and deletes them itself.
    if [ -d "$_path/previous" ]; then _is_changing=yes; continue; fi
    set -- "$@" "$_path/next" "$_path/.previous" "$_path"/*.part "$_path"/.*.etcd-deploy-[0-9]*
  done
  [ $_is_changing = yes ] || set -- "$@" "$bin"/.link-etcd* "$bin"/.etcd/.link-etcd* \
    "$ca"/.*.etcd-deploy-roll "$units"/.*.etcd-deploy-roll "$units"/*.service.d/.*.etcd-deploy-roll
  for _path in "$units"/etcd-deploy-revert-*.service* "$units"/multi-user.target.wants/etcd-deploy-revert-*.service; do
    _service=${_path##*/etcd-deploy-revert-}
    [ -d "$_states/${_service%.service*}/previous" ] || set -- "$@" "$_path"
  done
  # Search every parent of bin-dir too, because a new etcd release is tested in the nearest one that exists.
  while case $_above in */*) ;; *) false ;; esac; do
    _above=${_above%/*}
    set -- "$@" "$_above"/.etcd-deploy-scratch-*
  done
  # `.etcd-deploy-in-*` are symlinks to other directories that hold temporary files (lib/marked-directory.sh).
  for _path in "$@" "${_states%/*}"/.etcd-deploy-in-*; do ! is_there "$_path" || "$_act" "$_path"; done
}
