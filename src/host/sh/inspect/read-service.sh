# Reads how systemd starts a service that another tool installed, whether it is running or not. Read-only.
# Arguments: service, unit directory.
#
# Prints nothing if the service has no unit file. Otherwise prints an `env` row for each variable that affects
# etcd, and:
# - `unit` PATH TEXT: the unit, then each drop-in, in base64
# - `rights` USER GROUP UID GID GROUPS: the IDs are empty if the user does not exist
# - `born` SECONDS: the start of its process
# - `loaded-by` SECONDS: when that process had read its files

service=$1 unit_dir=$2
. lib/base64-file.sh
. lib/each-line.sh
. lib/unit-files.sh
properties=$(systemctl show -p FragmentPath,DropInPaths,MainPID,User,Group,SupplementaryGroups,ExecMainStartTimestamp -- "$service.service") || exit
exec 2>/dev/null

unit='' loaded_drop_ins='' user='' group='' extra_groups='' pid=0
# shellcheck disable=SC2329 # each_line calls it
parse_property() {
  value=${1#*=}
  case ${1%%=*} in
    FragmentPath) unit=$value ;; DropInPaths) loaded_drop_ins=$value ;; MainPID) pid=$value ;;
    User) user=$value ;; Group) group=$value ;; SupplementaryGroups) extra_groups=$value ;; ExecMainStartTimestamp) start_timestamp=$value ;;
  esac
}
each_line "$properties" parse_property
# Use the unit on disk, even if systemd has not loaded it yet. Skip a transient unit, which disappears when
# its process ends.
[ ! -f "$unit_dir/$service.service" ] || unit=$unit_dir/$service.service
case $unit in /run/systemd/transient/*) exit 0 ;; esac
[ -f "$unit" ] || exit 0
{
  echo "$unit"
  # shellcheck disable=SC2086 # a list of paths
  drop_ins "$service" $loaded_drop_ins
} | while IFS= read -r file; do
  printf 'unit\t%s\t' "$file"
  print_base64 262144 "$file"
done

user=${user:-root}
group=${group:-$(id -gn -- "$user")}
# shellcheck disable=SC2086 # names of groups
groups=$({ id -G -- "$user" | tr ' ' '\n'; getent group "$group" $extra_groups | cut -d : -f 3; } | sort -un | paste -s -d ,)
printf 'rights\t%s\t%s\t%s\t%s\t%s\n' "$user" "$group" "$(id -u -- "$user")" "$(getent group "$group" | cut -d : -f 3)" "$groups"

. lib/process-start-time.sh
. lib/load-time.sh
. facts/environment.sh
exit 0
