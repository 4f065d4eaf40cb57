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
  # Earlier releases did not sync the deletion of a confirmed change's backup files, such as the old key.
  set -- "$@" "${state%/*}"/*/.done
  # A release is tested in the nearest existing parent of bin-dir.
  while case $_above in */*) ;; *) false ;; esac; do
    _above=${_above%/*}
    set -- "$@" "$_above"/.etcd-deploy-scratch-*
  done
  for _path; do [ ! -e "$_path" ] || "$_act" "$_path"; done
}
