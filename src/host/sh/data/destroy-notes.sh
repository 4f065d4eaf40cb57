# Prints the members that `destroy` has begun or finished, one a line. Argument: the action's state folder.

. lib/private-way.sh

for file in "$1"/*/destroyed/member; do
  [ -f "$file" ] || continue
  guard "${file%/*}"
  head -c 16384 -- "$file"
done
