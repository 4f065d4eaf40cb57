# Arguments: service, service user, data-dir, wal-dir or '', what the names of the copies end with, seconds for a start, and for etcd 3.6 whether the members
# in its newest raft snapshot are `right` or `old`, else ''. Prints where the copies are. One of 3.6 is not started once more after that.
# 21: they could not be made; 22: the member ended; 23: it was not ready in that time.

service=$1 user=$2 data=$3 wal=$4 tail=$5 seconds=$6 members=$7 newest=
. lib/private-way.sh
. lib/as-user.sh

as_user "$user" || { echo 'the host has neither setpriv nor runuser' >&2; exit 21; }
# Its settings stay as they are, in whatever form: systemd tells it of this one, from a file that systemd itself takes away once the member is ready, or has
# failed. Wherever this script is killed, no later start finds it: that would part the member from all that have joined it by then.
folder=/run/systemd/system/$service.service.d
guard "$folder"
# A run that died has left this script at work here: what it comes to is waited for.
exec 9>>"/run/etcd-deploy-force-$service.lock"
flock -n 9 || { flock 9 && systemctl is-active --quiet -- "$service.service" && exit 0; }
once=$folder/etcd-deploy-force.conf told=/run/etcd-deploy-force-$service.env
sweep() {
  # shellcheck disable=SC2086 # words of their own
  [ -z "$newest" ] || $as mv -T -n -- "$newest.old" "$newest"
  rm -f -- "$told"
  [ -e "$once" ] || return 0
  rm -f -- "$once"
  rmdir -- "$folder" 2>/dev/null
  systemctl daemon-reload
}
trap 'sweep; exit 143' HUP INT TERM
stop() { sweep; exit "$1"; }
# What a start ended with: timeout has 124 for one that took too long.
failed() { if [ "$1" -eq 124 ]; then stop 23; else stop 22; fi; }
sweep
systemctl stop -- "$service.service" || exit

# DIRECTORY NAME. As the user whose directory it is: no name that is put there leads to anything of root's.
copy() {
  approach "$1" || { [ $? -ne 29 ] || not_private; return 1; }
  cd -P "./$last" || return
  # shellcheck disable=SC2086 # words of their own
  $as cp -a -T --reflink=auto -- "./$2" "./$2.$tail.part" && sync -f -- "./$2.$tail.part" &&
    $as mv -T -n -- "./$2.$tail.part" "./$2.$tail" && [ ! -e "./$2.$tail.part" ] && sync -- . && echo "$1/$2.$tail" && return
  $as rm -rf -- "./$2.$tail.part"
  return 1
}
copy_all() { copy "$data" member && { [ -z "$wal" ] || copy "$wal" wal; }; }
if ! copy_all; then
  systemctl start --no-block -- "$service.service"
  exit 21
fi
cd / || exit

# With old members it would never lead. It begins with the snapshot before, or with its whole log; the copy has this one.
if [ "$members" = old ]; then
  for newest in "$data"/member/snap/*-*.snap; do :; done
  # shellcheck disable=SC2086 # words of their own
  $as mv -T -n -- "$newest" "$newest.old" || stop 22
fi
start() {
  systemctl daemon-reload
  systemctl reset-failed -- "$service.service" 2>/dev/null
  # It is ready only once it has a quorum, which is itself.
  timeout "$seconds" systemctl "$1" -- "$service.service" >&2
}
[ -d "$folder" ] || mkdir -m 0755 -- "$folder" || stop 22
printf '[Service]\nEnvironmentFile=-%s\nExecStartPost=+/bin/rm -f %s\nExecStopPost=+/bin/rm -f %s\n' "$told" "$told" "$told" >"$once" || stop 22
echo ETCD_FORCE_NEW_CLUSTER=true >"$told" || stop 22
start start || failed $?
rm -f -- "$told" "$once"
rmdir -- "$folder" 2>/dev/null
# shellcheck disable=SC2086 # words of their own
[ -z "$newest" ] || $as rm -f -- "$newest.old"
newest=
systemctl enable --quiet --no-reload -- "$service.service"
[ -z "$members" ] || { systemctl daemon-reload; exit; }
start restart || failed $?
