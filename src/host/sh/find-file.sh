# Prints what is at a path, and writes nothing: `file SIZE PATH` with the path that links lead to, `other` for
# anything else, or `exposed DIRECTORY` if others than root could exchange it. A missing path gets no line.
# Argument: the path.

. lib/private-way.sh

[ -e "$1" ] || exit 0
if ! approach "$1"; then
  printf 'exposed\t%s\n' "$exposed"
elif [ -f "./$last" ]; then
  printf 'file\t%s\t%s\n' "$(stat -c %s -- "./$last")" "${PWD%/}/$last"
else
  echo other
fi
