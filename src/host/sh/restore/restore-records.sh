# Prints the marker files of all unfinished restores on the host, one per line.
# Argument: the parent of the services' state directories.

. lib/path-checks.sh

for file in "$1"/*/restore; do
  [ -f "$file" ] || continue
  require_private "${file%/*}"
  head -c 65536 -- "$file"
done
