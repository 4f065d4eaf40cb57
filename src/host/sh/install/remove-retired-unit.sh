# Removes the unit of a former member, and reloads systemd. If it overrides a packaged unit, only prints the
# path of that unit: without the override, it could start another etcd. Argument: the path of the unit.

set -e
. lib/path-checks.sh
. lib/durable.sh

for root in /run /usr/local/lib /usr/lib /lib; do
  packaged_unit=$root/systemd/system/${1##*/}
  [ ! -f "$packaged_unit" ] || { printf '%s\n' "$packaged_unit"; exit 0; }
done
require_private "${1%/*}/"
durable_remove "$1"
systemctl daemon-reload
# Clear the failed state, because systemd keeps listing a failed unit even after its file is deleted.
systemctl reset-failed -- "${1##*/}" 2>/dev/null || true
