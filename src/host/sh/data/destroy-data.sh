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
for folder in ${log:+"$log"} "$data/member"; do
  # shellcheck disable=SC2016 # the inner shell expands it
  inside "${folder%/*}/" sh -ec '
    [ ! -e "./$0" ] || { mv -T -- "./$0" "./$0.removed-$1-$2"; sync -- .; }
    [ "$3" != delete ] || rm -rf --one-file-system -- "./$0.removed-$1"-*' "${folder##*/}" "$id" "$when" "$act"
done
# An unfinished restore has built these from a snapshot, and no client has written to them.
inside "$data" rm -rf --one-file-system -- ./.etcd-deploy-restore
[ -z "$log" ] || inside "${log%/*}/" rm -rf --one-file-system -- "./${log##*/}.etcd-deploy-restore"

# The files are kept for somebody who wants to start the old data again.
for file in "$drops"/zz-etcd-deploy.* "$drops"/zzz-etcd-deploy-join.* ${whose:+"$units/$service.service"}; do
  case $file in */zz-etcd-deploy.*) ! keeps_drop_in || continue ;; esac
  [ ! -f "$file" ] || mv -f -T -- "$file" "$notes/${file##*/}"
done
rm -f -- "$drops/etcd-deploy-restore.conf"
for name in $state_files; do rm -rf --one-file-system -- "${state:?}/$name"; done
systemctl daemon-reload
# Without a unit nothing can start. Ours may have hidden that of a package.
[ "$(property "$service" LoadState)" != not-found ] || rm -f -- "$fence"
rmdir -- "$drops" 2>/dev/null || :
systemctl reset-failed -- "$service.service" 2>/dev/null || :
sync -- "$units" "$state"
rm -f -- "$notes/unfinished"
