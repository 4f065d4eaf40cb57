# Prints a line for each file that may be a snapshot: its size, its name and the metadata stored beside it,
# followed by `in-use` if an unfinished restore needs it. Argument: the directory.
# Exits with 23 if the directory cannot be entered, or its disk is not mounted.

. lib/path-checks.sh
. lib/unmounted.sh

require_mounted "$1"
require_private "$1"
[ -d "$1" ] || exit 0
cd -- "$1" || exit 23
set --
for name in *; do
  case $name in *[!A-Za-z0-9_.:+@=-]*) continue ;; esac
  if [ -f "./$name" ] && [ ! -L "./$name" ]; then set -- "$@" "$name"; fi
done
[ $# -gt 0 ] || exit 0
in_use=$(cat -- .in-use 2>/dev/null)
# Ignore errors from stat, because a concurrent backup may delete an old snapshot at any moment.
stat -c '%s %n' -- "$@" 2>/dev/null | while read -r size name; do
  metadata=
  if [ -f ".$name.info" ] && [ ! -L ".$name.info" ]; then read -r metadata <".$name.info"; fi
  if [ "$name" = "$in_use" ]; then in_use_suffix=' in-use'; else in_use_suffix=; fi
  printf '%s %s %.300s%s\n' "$size" "$name" "$metadata" "$in_use_suffix"
done
