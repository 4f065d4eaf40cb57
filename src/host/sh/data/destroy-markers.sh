# Prints the members that `destroy` has started or finished removing, one per line.
# Argument: the action's state directory.

. lib/path-checks.sh

for file in "$1"/*/destroyed/member; do
  [ -f "$file" ] || continue
  guard "${file%/*}"
  head -c 16384 -- "$file"
done
