# Arguments: service user, folder, how many writes are enough, seconds at most, path of etcd. Writes 8 KiB again and again, each of them on the disk
# before the next one, as etcd does to its log, and prints what dd says of each. As long as etcd is still on its way to the host, nobody waits for this,
# and it goes on. As the service user, whose folder it is: no name that is put there leads to anything of root's. (dd tells the time from when its
# file is open. Files without a name would not do: btrfs syncs none.)

. lib/private-way.sh
. lib/as-user.sh

as_user "$1" || { echo 'the host has neither setpriv nor runuser' >&2; exit 21; }
approach "$2" || { [ $? -ne 29 ] || not_private; exit 28; }
cd -P "./$last" || exit 28
# A host may have lost its power on the way.
file=./.etcd-deploy-sync
sweep() { rm -f -- "$file"; }
trap 'sweep; exit 143' HUP INT TERM
sweep
# shellcheck disable=SC2016,SC2086 # expanded by that shell; words of their own
timeout "$4" nice -n 19 $as sh -c '
  # etcd sets the room for its log aside first. Only a little here: what else is on this disk may need the rest of it.
  room=1000 at=0
  fallocate -l $((room * 8192)) "$1" 2>/dev/null
  while [ $at -lt "$2" ] || [ ! -e "$3" ]; do
    dd if=/dev/zero of="$1" bs=8192 count=1 seek=$((at % room)) conv=notrunc oflag=dsync || exit
    at=$((at + 1))
  done
' sh "$file" "$3" "$5" </dev/null 2>&1
ended=$?
sweep
[ $ended -eq 124 ] || exit $ended
