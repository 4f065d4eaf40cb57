# Prints the marker files of all unfinished restores on the host, one per line. Argument: the action's state
# directory.

. lib/path-checks.sh

for file in "$1"/*/restore; do
  [ -f "$file" ] || continue
  guard "${file%/*}"
  head -c 65536 -- "$file"
done
