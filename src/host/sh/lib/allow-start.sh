# `allow_start SERVICE` removes the drop-in that `destroy` adds to keep a service from starting, if it exists.

. lib/durable.sh
allow_start() {
  _drops=/etc/systemd/system/$1.service.d
  [ -f "$_drops/etcd-deploy-destroyed.conf" ] || return 0
  durable_remove "$_drops/etcd-deploy-destroyed.conf"
  durable_rmdir "$_drops"
  systemctl daemon-reload
}
