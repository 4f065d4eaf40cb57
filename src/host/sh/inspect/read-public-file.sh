# Prints up to 1 MiB of a file, if it exists. Argument: its path.

set -e
[ -f "$1" ] || exit 0
head -c 1048576 -- "$1"
