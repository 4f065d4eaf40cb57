# Prints where a service's files set the variables and settings of the input `systemd-settings`. Read-only.
# Arguments: service, unit directory, the variables' names and the settings' names, each joined by `|`.
# The rows are those of facts/environment.sh, and `env setting FILE LINE '' NAME=VALUE` for a drop-in.

service=$1 unit_dir=$2 env_requested_names=$3 setting_names=$4 pid=0
. lib/property.sh
unit=$(service_property "$service" FragmentPath)
[ ! -f "$unit_dir/$service.service" ] || unit=$unit_dir/$service.service
# These include the files of `systemctl set-property`.
loaded_drop_ins=$(service_property "$service" DropInPaths)
exec 2>/dev/null
. facts/environment.sh
# shellcheck disable=SC2086 # a list of paths
[ -z "$setting_names" ] || drop_ins "$service" $loaded_drop_ins | while IFS= read -r file; do
  head -c 65536 -- "$file" | grep -n -E "^[[:space:]]*($setting_names)[[:space:]]*=" | while IFS=: read -r number text; do
    env_row setting "$file" "$number" '' "$text"
  done
done
exit 0
