# Removes the unit of a former member, and reloads systemd. If it overrides a packaged unit, only prints the
# path of that unit: without the override, it could start another etcd.
# Arguments: PATH.

set -e
. lib/path-checks.sh
. lib/durable.sh

for root in /run /usr/local/lib /usr/lib /lib; do
  hidden=$root/systemd/system/${1##*/}
  [ ! -f "$hidden" ] || { printf '%s\n' "$hidden"; exit 0; }
done
guard "${1%/*}/"
durable_remove "$1"
systemctl daemon-reload
# Clear the failed state, because systemd keeps listing a failed unit even after its file is deleted.
systemctl reset-failed -- "${1##*/}" 2>/dev/null || true
