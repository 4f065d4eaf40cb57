# Enables and starts a service, and waits up to a second for the port to open, if one is given. systemd loads
# a new unit by itself. A reload takes some hundred milliseconds, so it is done only if the loaded unit is
# stale. reset-failed lifts the limit on failed starts.
# Arguments: service, optional port.

set -e
. lib/dependents.sh
. lib/allow-start.sh

allow_start "$1"
durable_enable "$1" --no-reload
case $(systemctl show -p LoadState,NeedDaemonReload -- "$1.service") in
  *LoadState=loaded*NeedDaemonReload=no* | *NeedDaemonReload=no*LoadState=loaded*) ;;
  *) systemctl daemon-reload ;;
esac
systemctl reset-failed -- "$1.service" 2>/dev/null || :
systemctl restart --no-block -- "$1.service"
start_dependents "$1"
[ -n "${2-}" ] || exit 0

# Wait for etcd to listen on the port. This works even while the cluster has no quorum, because etcd opens the
# port before it asks its peers whether this member was already bootstrapped.
. lib/listens.sh
waited=0
until listens "$2" || [ $waited -ge 50 ]; do waited=$((waited + 1)); sleep 0.02; done
