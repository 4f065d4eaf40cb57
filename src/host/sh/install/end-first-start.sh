# Removes the drop-in for a member's first start and its settings, and reloads systemd. Restarts nothing.
# Arguments: the paths of both files.

set -e
. lib/private-way.sh

guard "${1%/*}/"
rm -f -- "$1"
systemctl daemon-reload
rm -f -- "$2"
[ ! -d "${1%/*}" ] || sync -- "${1%/*}"
