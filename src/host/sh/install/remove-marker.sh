# Removes a marker, if it exists. Argument: its path.

set -e
[ -e "$1" ] || exit 0
. lib/private-way.sh

guard "${1%/*}"
rm -f -- "$1"
sync -- "${1%/*}"
