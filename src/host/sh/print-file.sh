# Prints a file, byte for byte. Argument: its path.

. lib/private-way.sh

guard "${1%/*}/"
[ -f "$1" ] || { echo "$1 is not there" >&2; exit 21; }
exec cat -- "$1"
