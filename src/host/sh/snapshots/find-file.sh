# Prints what is at a path, and writes nothing: `file SIZE PATH` with the path that links lead to, `other` for
# anything else, or `exposed DIRECTORY PATH` if others than root could exchange it. A missing path gets no
# line. A copy of a data directory, or of its folder `member`, stands for the database in it.
# Argument: the path.

. lib/private-way.sh

[ -e "$1" ] || exit 0
for database in "$1/member/snap/db" "$1/snap/db"; do [ ! -f "$database" ] || set -- "$database"; done
if ! approach "$1"; then
  printf 'exposed\t%s\t%s\n' "$exposed" "$1"
elif [ -f "./$last" ]; then
  printf 'file\t%s\t%s\n' "$(stat -c %s -- "./$last")" "${PWD%/}/$last"
else
  echo other
fi
