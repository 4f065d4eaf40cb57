# `allow_start SERVICE` removes the drop-in that `destroy` adds to keep a service from starting, if it exists.

. lib/durable.sh
allow_start() {
  _drop_in_dir=/etc/systemd/system/$1.service.d
  [ -f "$_drop_in_dir/etcd-deploy-destroyed.conf" ] || return 0
  durable_remove "$_drop_in_dir/etcd-deploy-destroyed.conf"
  durable_rmdir "$_drop_in_dir"
  systemctl daemon-reload
}
