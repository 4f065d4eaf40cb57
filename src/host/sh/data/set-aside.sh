# Stops and disables a removed member, renames its data, and prints the new paths. The data stays in its
# directory, so nothing is copied and a mount point stays in place.
# Arguments: service, data-dir, wal-dir or '', ID of the removed member, timestamp, and `adopted` if another
# tool installed the member, whose WAL files are then directly in wal-dir.
# Exit codes: 23 the new name is taken, 29 a non-root user could redirect the path to the data.

set -e
service=$1 data_dir=$2 wal_dir=$3 suffix=removed-$4-$5 adopted=${6-}
. lib/path-checks.sh
. lib/durable.sh
. lib/user-owned-paths.sh
. lib/property.sh
. lib/dependents.sh

case $(service_property "$service" LoadState) in
  not-found) ;;
  *)
    # Record the units that depend on etcd, so that they are started again if the host gets a new member.
    record_dependents "$service"
    durable_disable "$service"
    # Disabling reloads systemd, which then forgets a stopped unit whose file was deleted. That is status 5.
    systemctl stop -- "$service.service" || [ $? = 5 ]
    # A removed member exits at each start, so with Restart=always its unit may have failed. Clear that state,
    # because it triggers alerts.
    systemctl reset-failed -- "$service.service" 2>/dev/null || : ;;
esac

# Delete the marker files with this member's earlier health and unfinished restart, so that a later member on
# this host does not inherit them.
for marker in "/var/lib/etcd-deploy/$service/health-before" "/var/lib/etcd-deploy/$service/turn"; do
  [ ! -e "$marker" ] || { require_private "${marker%/*}" && durable_remove "$marker"; }
done

# `rename_with_suffix DIRECTORY NAME` enters the directory and renames NAME without following it, because the
# service user could have replaced it with a symlink. The `enter_` functions enter a path's parent and set
# `$base_name` to its last component, or return 29 if the path is unsafe.
rename_with_suffix() {
  status=0
  enter_private_parent "$1" || status=$?
  if [ $status -eq 29 ] && [ -n "$adopted" ]; then status=0; enter_parent_no_symlinks "$1/." || status=$?; fi
  [ $status -ne 29 ] || fail_not_private
  { [ $status -eq 0 ] && [ -d "./$base_name" ]; } || return 0
  cd -P "./$base_name"
  [ -e "./$2" ] || return 0
  if [ -e "./$2.$suffix" ] || [ -L "./$2.$suffix" ]; then echo "$1/$2.$suffix already exists" >&2; exit 23; fi
  durable_rename "./$2" "./$2.$suffix"
  echo "$1/$2.$suffix"
}
rename_with_suffix "$data_dir" member
[ -z "$wal_dir" ] || [ -n "$adopted" ] || wal_dir=$wal_dir/wal
[ -z "$wal_dir" ] || rename_with_suffix "${wal_dir%/*}" "${wal_dir##*/}"
