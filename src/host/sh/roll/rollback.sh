#!/bin/sh
# Left by etcd-deploy while it changes this member: puts the binaries, unit and certificates that were here before
# back and restarts the service. The data is not changed: it only gets its former owner and place back.
# A move of data is kept instead if the member serves from its new place.

# This script is stored on the host as `previous/revert`, and runs without the action. It may be killed at any
# point and run again, because `previous/` is removed last. A process from before the change is not restarted.

# systemd starts this script, so it sets the locale and PATH that other scripts get from src/ssh/shell.ts.
LC_ALL=C SYSTEMD_COLORS=0 SYSTEMD_PAGER='' PATH=$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
export LC_ALL SYSTEMD_COLORS SYSTEMD_PAGER PATH
state=$(cd -- "$(dirname -- "$0")/.." && pwd) || exit 1
. lib/member-change.sh
. lib/unit-migration.sh
. lib/move.sh
. lib/adopted-pairs.sh
. lib/dependents.sh

# Lock the state directory. Only a run of the action or another rollback can hold that lock.
take_lock revert
previous=$state/previous
unconfirmed || exit 0
{ IFS= read -r service; IFS= read -r bin; IFS= read -r units; IFS= read -r running; } <"$previous/places" || stop 1 "cannot read $previous/places"
tab=$(printf '\t') changed=$service
guard "$bin" "$units"
while IFS=$tab read -r name path; do guard "${path%/*}/"; done <"$previous/files"

# Do not rewrite unchanged files: a new timestamp on the CA file would suggest that etcd has not loaded it.
identity() { sha256sum <"$1" && stat -c '%a %u %g' -- "$1"; }
same() { [ -f "$1" ] && [ -f "$2" ] && [ "$(identity "$1")" = "$(identity "$2")" ]; }
# `point TOOL TARGET` makes a tool in bin-dir a symlink, unless it is still the regular file that was saved as
# TARGET. The mv of uutils refuses to replace a file with a symlink to the same inode.
point() {
  [ -L "$bin/$1" ] || [ ! "$bin/$1" -ef "$bin/$2" ] || return 0
  ln -s -f -T -- "$2" "$bin/.link-$1" && durable_rename "$bin/.link-$1" "$bin/$1"
}
put_back() {
  # Delete the staged files first, to free space in case the disk is full.
  durable_remove -r "$state/next"
  note_dependents "$service" || :
  [ ! -f "$previous/hand-over" ] || (hand_back) || stop 1 'cannot give the data back to its former user'
  move_back || stop 1 'cannot move the data back'
  while IFS=$tab read -r name path; do
    beside "$path"
    durable_remove "$temp"
    ! same "$previous/$name" "$path" || continue
    [ ! -f "$previous/$name" ] || { cp -p -- "$previous/$name" "$temp" && flush "$temp"; } || stop 1 "cannot write $temp"
  done <"$previous/files"
  for tool in etcd etcdctl etcdutl; do
    if [ -f "$previous/link-$tool" ]; then
      point "$tool" "$(cat -- "$previous/link-$tool")" || stop 1 "cannot put $bin/$tool back"
    elif [ -L "$bin/$tool" ]; then
      durable_remove "$bin/$tool"
    fi
  done
  while IFS=$tab read -r name path; do
    beside "$path"
    ! same "$previous/$name" "$path" || continue
    if [ -f "$previous/$name" ]; then durable_rename "$temp" "$path"; else durable_remove "$path"; fi || stop 1 "cannot put $path back"
  done <"$previous/files"
  each_pair "$previous/pairs" put_pair "$previous" || stop 1 'cannot put the key and certificate back'
  systemctl daemon-reload
  service=$(serving "$service" "$state")
  [ "$service" = "$changed" ] || durable_enable "$service" || stop 1 "cannot enable $service"
  said="the change of $service was not confirmed: what was here before is back"
  # Skip the restart if etcd has been running since before the change, because it never loaded the new files.
  [ "$running" = 0 ] || [ "$(started "$service")" != "$running" ] || return 0
  seen=$(property "$service" ExecMainStartTimestampMonotonic)
  systemctl reset-failed -- "$service.service" 2>/dev/null
  systemctl restart --no-block -- "$service.service" || stop 1 "cannot restart $service"
  said="$said, and the service restarts"
}

said='the change was taken back before it had begun' result=reverted seen=
if has_arrived; then said="$service serves from the new place of its data, which stays there" result=confirmed
else
  set_outcome reverting || stop 1 "cannot write in $state"
  [ ! -e "$previous/swapped" ] || put_back
fi
end_change $result "$seen" || stop 1 "cannot write in $state"
durable_remove -r "$state/.done" "$state/next"
start_dependents "$service"
echo "$said"
name=etcd-deploy-revert-$changed
systemctl stop -- "$name.timer" 2>/dev/null
durable_remove "$units/multi-user.target.wants/$name.service" "$units/$name.service"
systemctl daemon-reload
exit 0
