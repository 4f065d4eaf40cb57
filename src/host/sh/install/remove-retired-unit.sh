# Removes the unit of a former member, and reloads systemd. If the unit overrides a packaged unit, which could
# then start another etcd, keeps it and prints the path of the packaged unit.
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
# systemd keeps listing a failed unit even after its file is deleted.
systemctl reset-failed -- "${1##*/}" 2>/dev/null || true
