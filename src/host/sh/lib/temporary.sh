# `each_temporary FUNCTION` calls it with each temporary file or folder that the work on a member has on this
# host. Each script deletes its own, unless the host loses power first. Some hold a key or a snapshot.
# The caller sets $state, $bin, $ca and $snapshot, which may be empty.

each_temporary() {
  _act=$1 _above=$bin/
  set -- "${state%/*/*}"/.etcd-deploy-scratch-* "${state%/*/*}/.etcd-deploy-judge-${state##*/}" \
    "$bin"/.etcd/.upload-* "$ca"/.*.etcd-deploy-[0-9]* ${snapshot:+"$snapshot"/.etcd-deploy-snapshot-*}
  # A release is tried in the nearest folder that exists.
  while case $_above in */*) ;; *) false ;; esac; do
    _above=${_above%/*}
    set -- "$@" "$_above"/.etcd-deploy-scratch-*
  done
  for _path; do [ ! -e "$_path" ] || "$_act" "$_path"; done
}
