# Sets the data of a stopped member aside or deletes it, and takes this action's unit and drop-ins away.
# Arguments: those of lib/destroy.sh, the cluster's ID, a timestamp, `set-aside` or `delete`, and `ours` if
# this action has written the unit.
# Exit code 21: the data is in use.

set -e
. lib/destroy.sh
id=$1 when=$2 act=$3 whose=$4
take_lock

# shellcheck disable=SC2016 # the inner shell expands it
{ is_stopped && inside "$data" sh -c '[ ! -f "$0" ] || flock -w 5 3 3<"$0"' member/snap/db; } || exit 21
# The rename comes first, so that half-deleted data is never taken for a member.
retire() (
  reach "${1%/*}/"
  folder=$at/${1##*/}
  [ ! -e "$folder" ] || durable_rename "$folder" "$folder.removed-$id-$when" || exit
  [ "$act" != delete ] || durable_remove -r "$folder.removed-$id"-*
)
[ -z "$log" ] || retire "$log"
retire "$data/member"
# An unfinished restore has built these from a snapshot, and no client has written to them.
(reach "$data" && durable_remove -r "$at/.etcd-deploy-restore")
[ -z "$log" ] || (reach "${log%/*}/" && durable_remove -r "$at/${log##*/}.etcd-deploy-restore")

# The files are kept for somebody who wants to start the old data again. They are copied, because the state
# folder may be on another disk.
for file in "$drops"/zz-etcd-deploy.* "$drops"/zzz-etcd-deploy-join.* ${whose:+"$units/$service.service"}; do
  case $file in */zz-etcd-deploy.*) ! keeps_drop_in || continue ;; esac
  [ -f "$file" ] || continue
  cp -a -T -- "$file" "$notes/.part"
  durable_install "$notes/.part" "$notes/${file##*/}"
  durable_remove "$file"
done
durable_remove "$drops/etcd-deploy-restore.conf"
set --
for name in $state_files; do set -- "$@" "${state:?}/$name" "$state/$name.part"; done
durable_remove -r "$@" "$state"/turn-*
durable_remove "${state%/*}/.${state##*/}.loaded"
systemctl daemon-reload
# Without a unit nothing can start. Ours may have hidden that of a package.
[ "$(property "$service" LoadState)" != not-found ] || durable_remove "$fence"
durable_rmdir "$drops"
systemctl reset-failed -- "$service.service" 2>/dev/null || :
durable_remove "$notes/unfinished"
