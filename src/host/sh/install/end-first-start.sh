# Removes the drop-in for a member's first start and the settings file that it refers to, and reloads systemd.
# Restarts nothing. Arguments: the paths of both files.

set -e
. lib/path-checks.sh
. lib/durable.sh

require_private "${1%/*}/"
durable_remove "$1"
systemctl daemon-reload
durable_remove "$2"
