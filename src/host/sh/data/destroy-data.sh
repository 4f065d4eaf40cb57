# Renames or deletes a stopped member's data, and removes the unit and drop-ins that this action wrote.
# Arguments: state directory, unit directory, service, data-dir, WAL directory or '', cluster ID, timestamp,
# `set-aside` or `delete`, and `ours` if this action wrote the unit.
# Exits with 21 if the data is in use.

set -e
. lib/destroy.sh
id=$1 when=$2 act=$3 whose=$4
take_lock

# shellcheck disable=SC2016 # the inner shell expands it
{ is_stopped && inside "$data" sh -c '[ ! -f "$0" ] || flock -w 5 3 3<"$0"' member/snap/db; } || exit 21
# Rename before deleting, so that half-deleted data is never mistaken for a member.
retire() (
  reach "${1%/*}/"
  folder=$at/${1##*/}
  [ ! -e "$folder" ] || durable_rename "$folder" "$folder.removed-$id-$when" || exit
  [ "$act" != delete ] || durable_remove -r "$folder.removed-$id"-*
)
[ -z "$log" ] || retire "$log"
retire "$data/member"
# An unfinished restore may have left data that it built from a snapshot. Delete it: it has no client writes.
(reach "$data" && durable_remove -r "$at/.etcd-deploy-restore")
[ -z "$log" ] || (reach "${log%/*}/" && durable_remove -r "$at/${log##*/}.etcd-deploy-restore")

# Keep the unit files in case somebody wants to start the old data again. Copy instead of renaming, because
# the state directory may be on another disk.
for file in "$drops"/zz-etcd-deploy.* "$drops"/zzz-etcd-deploy-join.* ${whose:+"$units/$service.service"}; do
  case $file in */zz-etcd-deploy.*) ! keeps_drop_in || continue ;; esac
  [ -f "$file" ] || continue
  cp -a -- "$file" "$notes/.part"
  durable_install "$notes/.part" "$notes/${file##*/}"
  durable_remove "$file"
done
durable_remove "$drops/etcd-deploy-restore.conf"
set --
for name in $state_files; do set -- "$@" "${state:?}/$name" "$state/$name.part"; done
durable_remove -r "$@" "$state"/turn-*
durable_remove "${state%/*}/.${state##*/}.loaded"
systemctl daemon-reload
# If the service has no unit file left, nothing can start it, so delete the drop-in that blocks its start. A
# packaged unit that ours overrode still needs that drop-in.
[ "$(property "$service" LoadState)" != not-found ] || durable_remove "$fence"
durable_rmdir "$drops"
systemctl reset-failed -- "$service.service" 2>/dev/null || :
durable_remove "$notes/unfinished"
