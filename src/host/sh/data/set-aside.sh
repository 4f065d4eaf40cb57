# Stops and disables a removed member, renames its data, and prints the new paths. The data stays in its
# directory, so nothing is copied and a mount point stays in place.
# Arguments: service, data-dir, wal-dir or '', ID of the removed member, timestamp, and `adopted` for an
# adopted member, whose WAL files are directly in wal-dir.

set -e
service=$1 data=$2 wal=$3 tail=removed-$4-$5 adopted=${6-}
. lib/path-checks.sh
. lib/durable.sh
. lib/user-owned-paths.sh
. lib/property.sh
. lib/dependents.sh

case $(property "$service" LoadState) in
  not-found) ;;
  *)
    # Record the units that depend on etcd, so that they are started again if the host gets a new member.
    note_dependents "$service"
    durable_disable "$service"
    systemctl stop -- "$service.service"
    # A removed member exits at each start, so with Restart=always its unit may have failed. Clear that state,
    # because it triggers alerts.
    systemctl reset-failed -- "$service.service" 2>/dev/null || : ;;
esac

# Delete the marker files with this member's earlier health and unfinished restart, so that a later member on
# this host does not inherit them.
for marker in "/var/lib/etcd-deploy/$service/health-before" "/var/lib/etcd-deploy/$service/turn"; do
  [ ! -e "$marker" ] || { guard "${marker%/*}" && durable_remove "$marker"; }
done

# `aside DIRECTORY NAME` enters the directory and renames NAME without following it, because the service user
# could have replaced it with a symlink.
aside() {
  found=0
  approach "$1" || found=$?
  if [ $found -eq 29 ] && [ -n "$adopted" ]; then found=0; pin "$1/." || found=$?; fi
  [ $found -ne 29 ] || not_private
  { [ $found -eq 0 ] && [ -d "./$last" ]; } || return 0
  cd -P "./$last"
  [ -e "./$2" ] || return 0
  if [ -e "./$2.$tail" ] || [ -L "./$2.$tail" ]; then echo "$1/$2.$tail already exists" >&2; exit 23; fi
  durable_rename "./$2" "./$2.$tail"
  echo "$1/$2.$tail"
}
aside "$data" member
[ -z "$wal" ] || [ -n "$adopted" ] || wal=$wal/wal
[ -z "$wal" ] || aside "${wal%/*}" "${wal##*/}"
