# Prints the marker file of each member that `destroy` has started or finished removing, one per line.
# Argument: the parent of the services' state directories.

. lib/path-checks.sh

for file in "$1"/*/destroyed/member; do
  [ -f "$file" ] || continue
  require_private "${file%/*}"
  head -c 16384 -- "$file"
done
