# Enables and starts a service. If a port is given, waits up to a second for it to open.
# Arguments: service, optional port.

set -e
. lib/dependents.sh
. lib/allow-start.sh

# Remove the drop-in with which an earlier `destroy` may have blocked the start.
allow_start "$1"
durable_enable "$1" --no-reload
# systemd loads a new unit by itself. A reload takes hundreds of milliseconds, so reload only a stale unit.
case $(systemctl show -p LoadState,NeedDaemonReload -- "$1.service") in
  *LoadState=loaded*NeedDaemonReload=no* | *NeedDaemonReload=no*LoadState=loaded*) ;;
  *) systemctl daemon-reload ;;
esac
# Lift systemd's limit on failed starts.
systemctl reset-failed -- "$1.service" 2>/dev/null || :
systemctl restart --no-block -- "$1.service"
start_dependents "$1"
[ -n "${2-}" ] || exit 0

# Wait for etcd to listen on the port. This works even while the cluster has no quorum, because etcd opens the
# port before it asks its peers whether this member was already bootstrapped.
. lib/listens.sh
waited=0
until is_listening "$2" || [ $waited -ge 50 ]; do waited=$((waited + 1)); sleep 0.02; done
