# Gathers the facts that decide whether a member may be restarted or its host rebooted. Read-only.
# Arguments: state directory, service, `restart` or `reboot`, a prefix for system paths (empty except in
# tests), the database, the WAL directory, then the paths that etcd needs to start.
#
# lib/restart-progress.sh shifts the first three, and sets `$service`, `$operation`, `$boot_id` and
# `$progress_file`. An earlier run wrote that file before it restarted the member. Its lines are a fingerprint
# that every restart changes, `open` until the member is done, and the services that ran before a reboot.
#
# Prints tab-separated rows. Besides those of the included files, they are:
# - `boot ID SYSTEM-STATE`, and `missing PATH` for a needed path that does not exist
# - `note AGE-SECONDS HAS-RESTARTED [open]` if the progress file exists
# - `down UNIT STATE` for a service that ran before the reboot and is not running again
# - `holds` if etcd has its database and WAL open, and `writing` if it is writing a new database
# - for a reboot, `service UNIT boot|manual|transient` with how each other running service is started, and
#   `route CLIENT SERVER` with the addresses of this SSH connection

. lib/restart-progress.sh
sysroot=$1 database=$2 wal_dir=$3
shift 3
print_row() { printf '%s\t%s\t%s\t%s\n' "$1" "${2-}" "${3-}" "${4-}"; }

print_row boot "$boot_id" "$(system_state)"
if [ -f "$progress_file" ]; then
  { read -r fingerprint_before; read -r progress; } <"$progress_file"
  [ "$fingerprint_before" = "$(restart_fingerprint)" ] && has_restarted=no || has_restarted=yes
  print_row note $(($(date +%s) - $(stat -c %Y -- "$progress_file"))) "$has_restarted" "$progress"
  [ "$has_restarted" = no ] || tail -n +3 -- "$progress_file" | while read -r unit kind; do
    [ "$kind" != transient ] || continue
    unit_state=$(state_after_reboot "$unit" "$kind")
    case $unit_state in active | ended) ;; *) print_row down "$unit" "$unit_state" ;; esac
  done
fi
for path; do [ -e "$path" ] || print_row missing "$path"; done
. lib/has-open.sh
main_pid=$(service_property "$service" MainPID)
if has_file_open "$main_pid" "$database" && has_file_open "$main_pid" "$wal_dir"/*.wal; then print_row holds; fi
# etcd writes db.tmp* during a defragmentation, and tmp* while it receives a snapshot from the leader.
if has_file_open "$main_pid" "$database".tmp* "${database%/*}"/tmp*; then print_row writing; fi
[ "$operation" = reboot ] || exit 0

in_container=$(systemd-detect-virt --container 2>/dev/null) || in_container=
. facts/needs-reboot.sh
. facts/encryption.sh
. facts/survives-reboot.sh
report_needs_reboot
running_services | sed 's/^/service	/'

for path; do [ ! -e "$path" ] || check_survives_reboot "$path"; done
for field in $(systemctl show -p FragmentPath,DropInPaths,EnvironmentFiles -- "$service.service"); do
  # Skip generated files, which are recreated at each boot, and the drop-ins that apply to all services.
  case ${field#*=} in
    /run/systemd/generator* | */service.d/*) ;;
    /*) [ ! -e "${field#*=}" ] || check_survives_reboot "${field#*=}" ;;
  esac
done

# Scripts get a clean environment, so read SSH_CONNECTION from an ancestor process.
pid=$$
while [ "${pid:-0}" -gt 1 ]; do
  ssh_connection=$(tr '\0' '\n' 2>/dev/null <"/proc/$pid/environ" | sed -n 's/^SSH_CONNECTION=//p')
  [ -z "$ssh_connection" ] || { print_row route "${ssh_connection%% *}" "$(echo "$ssh_connection" | cut -d' ' -f3)"; break; }
  pid=$(sed -n 's/^PPid:[[:space:]]*//p' "/proc/$pid/status" 2>/dev/null)
done
