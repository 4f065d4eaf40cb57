# Describes a path. Read-only. Prints `file SIZE PATH` with symlinks resolved, `exposed DIRECTORY PATH` if a
# non-root user could replace it, `other` for anything else, and nothing for a missing path. For a copy of a
# data directory or of its `member` subdirectory, describes the database in it. Argument: the path.

. lib/path-checks.sh

[ -e "$1" ] || exit 0
for database in "$1/member/snap/db" "$1/snap/db"; do [ ! -f "$database" ] || set -- "$database"; done
# This enters the parent and sets `$base_name`, or fails and sets `$unsafe_dir` to a directory that others
# control.
if ! enter_private_parent "$1"; then
  printf 'exposed\t%s\t%s\n' "$unsafe_dir" "$1"
elif [ -f "./$base_name" ]; then
  printf 'file\t%s\t%s\n' "$(stat -c %s -- "./$base_name")" "${PWD%/}/$base_name"
else
  echo other
fi
