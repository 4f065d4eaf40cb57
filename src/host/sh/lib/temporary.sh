# `each_temporary FUNCTION` calls it with each temporary file or folder that the work on a member has on this
# host. They stay if the host loses power or the run dies. Some hold a key or a snapshot.
# Those of all services count, because a run that renames a service leaves them under the new name.
# The caller sets $state, $bin, $ca and $snapshot, which may be empty.

each_temporary() {
  _act=$1 _above=$bin/
  set -- "${state%/*/*}"/.etcd-deploy-scratch-* "${state%/*/*}"/.etcd-deploy-judge-* \
    "$bin"/.etcd/.upload-* "$ca"/.*.etcd-deploy-[0-9]* ${snapshot:+"$snapshot"/.etcd-deploy-snapshot-*}
  # The staged files of an unconfirmed change belong to its revert.
  for _path in "${state%/*}"/*/next; do [ -d "${_path%/*}/previous" ] || set -- "$@" "$_path"; done
  # Earlier releases did not sync the removal of the files from before a confirmed change, such as the old key.
  set -- "$@" "${state%/*}"/*/.done
  # A release is tried in the nearest folder that exists.
  while case $_above in */*) ;; *) false ;; esac; do
    _above=${_above%/*}
    set -- "$@" "$_above"/.etcd-deploy-scratch-*
  done
  for _path; do [ ! -e "$_path" ] || "$_act" "$_path"; done
}
