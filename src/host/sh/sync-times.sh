# Writes 8 KiB blocks and syncs each, as etcd does with its WAL, and prints dd's report of each.
# Arguments: service user, folder, number of writes, time limit in seconds, and `adopted` for another tool's
# layout.
#
# The writes run as the service user, so that a link in the folder cannot lead to root's files. dd's times
# exclude opening the file. An unnamed file would not work, because btrfs does not sync those.

. lib/private-way.sh
. lib/pin.sh
. lib/as-user.sh

as_user "$1" || { echo 'the host has neither setpriv nor runuser' >&2; exit 21; }
if [ -n "${5-}" ]; then pin "$2/."; else approach "$2"; fi || { [ $? -ne 29 ] || not_private; exit 28; }
cd -P "./$last" || exit 28
# The fixed name lets this run remove a file that a power loss left behind.
file=./.etcd-deploy-sync
sweep() { rm -f -- "$file"; }
trap 'sweep; exit 143' HUP INT TERM
sweep
# shellcheck disable=SC2016,SC2086 # expanded by that shell; word splitting is intended
timeout "$4" nice -n 19 $as sh -c '
  # etcd preallocates its WAL too.
  at=0
  fallocate -l $(($2 * 8192)) "$1" 2>/dev/null
  while [ $at -lt "$2" ]; do
    dd if=/dev/zero of="$1" bs=8192 count=1 seek=$at conv=notrunc oflag=dsync || exit
    at=$((at + 1))
  done
' sh "$file" "$3" </dev/null 2>&1
ended=$?
sweep
[ $ended -eq 124 ] || exit $ended
