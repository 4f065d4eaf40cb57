# Gathers the facts that decide whether a member may be restarted or its host rebooted. Read-only. Prints rows
# `KEY<TAB>VALUE...`.
# Arguments: state directory, service, `restart` or `reboot`, a prefix for system paths (empty except in
# tests), the database, the WAL directory, then the paths that etcd needs to start.

. lib/restart-progress.sh
root=$1 database=$2 log=$3
shift 3
say() { printf '%s\t%s\t%s\t%s\n' "$1" "${2-}" "${3-}" "${4-}"; }

say boot "$boot_id" "$(system_state)"
if [ -f "$note" ]; then
  { read -r before; read -r turn; } <"$note"
  [ "$before" = "$(mark)" ] && effect=no || effect=yes
  say note $(($(date +%s) - $(stat -c %Y -- "$note"))) "$effect" "$turn"
  [ "$effect" = no ] || tail -n +3 -- "$note" | while read -r unit kind; do
    [ "$kind" != transient ] || continue
    now=$(state_of "$unit" "$kind")
    case $now in active | ended) ;; *) say down "$unit" "$now" ;; esac
  done
fi
for path; do [ -e "$path" ] || say missing "$path"; done
. lib/has-open.sh
main=$(property "$service" MainPID)
if has_open "$main" "$database" && has_open "$main" "$log"/*.wal; then say holds; fi
# Report whether etcd is writing a new database: db.tmp* in a defragmentation, or tmp* for a snapshot from the
# leader.
if has_open "$main" "$database".tmp* "${database%/*}"/tmp*; then say writing; fi
[ "$operation" = reboot ] || exit 0

in_container=$(systemd-detect-virt --container 2>/dev/null) || in_container=
. facts/needs-reboot.sh
. facts/survives-reboot.sh
reboot_need
running_services | sed 's/^/service	/'

for path; do [ ! -e "$path" ] || lasting "$path"; done
for word in $(systemctl show -p FragmentPath,DropInPaths,EnvironmentFiles -- "$service.service"); do
  # Skip generated files, which are recreated at each boot, and the drop-ins that apply to all services.
  case ${word#*=} in
    /run/systemd/generator* | */service.d/*) ;;
    /*) [ ! -e "${word#*=}" ] || lasting "${word#*=}" ;;
  esac
done

# Print the client and server addresses of this SSH connection. Scripts get a clean environment, so read
# SSH_CONNECTION from an ancestor process.
pid=$$
while [ "${pid:-0}" -gt 1 ]; do
  ends=$(tr '\0' '\n' 2>/dev/null <"/proc/$pid/environ" | sed -n 's/^SSH_CONNECTION=//p')
  [ -z "$ends" ] || { say route "${ends%% *}" "$(echo "$ends" | cut -d' ' -f3)"; break; }
  pid=$(sed -n 's/^PPid:[[:space:]]*//p' "/proc/$pid/status" 2>/dev/null)
done
