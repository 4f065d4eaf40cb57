# Reads a member's database into the page cache, if it fits into half of the available memory.
# Arguments: data-dir, time limit in seconds. Exits with 21 if it cannot enter data-dir or become its owner.
#
# The file is read as the owner of data-dir, so that a link in it cannot lead to root's files.

. lib/path-checks.sh
. lib/as-user.sh

# This sets `$base_name` to data-dir's last component, and `$run_as` to a prefix that switches to its owner.
enter_private_parent "$1" && cd -P "./$base_name" && set_run_as "$(stat -c %U .)" || exit 21
kibibytes=$(sed -n 's/^MemAvailable: *\([0-9]*\).*/\1/p' /proc/meminfo)
# shellcheck disable=SC2016,SC2086 # expanded by that shell; word splitting is intended
exec timeout "$2" $run_as sh -c '
  [ -f "$1" ] && [ "$(stat -L -c %s "$1")" -le "$2" ] && exec dd if="$1" of=/dev/null bs=1M
' sh member/snap/db $((${kibibytes:-0} * 512))
