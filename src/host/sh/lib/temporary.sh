# `each_temporary FUNCTION` calls the function with each of this action's temporary files and directories on
# the host. They remain after a power loss or an interrupted run, and some contain a key or a snapshot. All
# services are included, because a run that renames a service leaves them under the new name.
# The caller sets $state, $bin, $ca and $snapshot, which may be empty.

each_temporary() {
  _act=$1 _above=$bin/
  set -- "${state%/*/*}"/.etcd-deploy-scratch-* "${state%/*/*}"/.etcd-deploy-judge-* \
    "$bin"/.etcd/.upload-* "$ca"/.*.etcd-deploy-[0-9]* ${snapshot:+"$snapshot"/.etcd-deploy-snapshot-*}
  # The staged files of an unconfirmed change are left for its rollback to remove.
  for _path in "${state%/*}"/*/next; do [ -d "${_path%/*}/previous" ] || set -- "$@" "$_path"; done
  # Include the backups of confirmed changes, which may contain an old key. Earlier releases did not sync
  # their deletion, so a power loss could bring them back.
  set -- "$@" "${state%/*}"/*/.done
  # Search every parent of bin-dir too, because a new etcd release is tested in the nearest one that exists.
  while case $_above in */*) ;; *) false ;; esac; do
    _above=${_above%/*}
    set -- "$@" "$_above"/.etcd-deploy-scratch-*
  done
  for _path; do [ ! -e "$_path" ] || "$_act" "$_path"; done
}
