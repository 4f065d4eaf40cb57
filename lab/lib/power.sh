# Powers hosts on and off, and runs commands on several hosts at once.

power_kill() {
  local init
  init=$(host_init "$1") || { say "host $1 is not running"; return 0; }
  kill -KILL "$init"
  power_off_wait "$1"
}

# The keeper removes the pid file after nspawn exits. Any process left in the cgroup is an orphan.
power_off_wait() {
  wait_until 5 test ! -e "$(host_dir "$1")/supervisor.pid" || true
  cgroup_kill "host-$1"
  wait_until 5 test ! -e "$(host_dir "$1")/supervisor.pid" || rm -f "$(host_dir "$1")/supervisor.pid"
  cgroup_remove "host-$1"
}

# Default hosts never lose unsynced writes. ../kinds/power.sh overrides these functions.
needs_power_kind() { die "'$1' needs a lab of the kind power"; }
power_save() { needs_power_kind save; }
power_load() { needs_power_kind load; }
power_flush() { :; }

power_boot() {
  if host_runs "$1"; then
    say "host $1 is running"
    return 0
  fi
  host_start "$1"
  host_wait "$1"
}

power_on() { host_runs "$1" || host_start "$1"; }

power_reboot() {
  local before
  before=$(host_init "$1") || die "host $1 is not running"
  # The connection may drop before the reply arrives, so wait for the new PID 1 instead.
  host_enter "$1" systemctl reboot </dev/null >/dev/null 2>&1 || true
  wait_until 90 power_has_new_init "$1" "$before" || die "host $1 did not go down within 90 s"
  host_wait "$1"
}

power_has_new_init() {
  local init
  init=$(host_init "$1") && [ "$init" != "$2" ]
}

power_wipe() {
  power_anew "$1"
  power_first_boot "$1"
}

# Boots the host with an empty disk.
power_anew() {
  ! host_runs "$1" || power_kill "$1"
  network_restore "$1"
  host_disk_remove "$1"
  host_disk "$1"
  host_start "$1"
}

# Waits for a host's first boot to finish. On a busy machine a unit may fail, which would affect every test.
power_first_boot() {
  local failed left
  host_wait "$1"
  for left in 2 1 0; do
    failed=$(host_enter "$1" systemctl --failed --plain --no-legend </dev/null | cut -d' ' -f1 | tr '\n' ' ')
    [ -n "$failed" ] || break
    [ "$left" -gt 0 ] || die "host $1 of lab '$LAB' does not come up with all its units: $failed"
    say "host $1 of lab '$LAB' came up without $failed, so it is made anew"
    power_anew "$1"
    host_wait "$1"
  done
  pristine_save "$1"
}

# each_host COMMAND HOST...|all: runs on all these hosts in parallel, and fails if any fails.
each_host() {
  local verb=$1 number jobs=() failed=0 more=()
  shift
  lab_require
  case $verb${1:-} in
    reset--keep | reset--spare)
      more=("$1" "${2:?$1 needs a folder}")
      shift 2
      ;;
    save* | load*)
      [[ ${1:-} =~ ^[a-z][a-z0-9-]*$ ]] || die "usage: lab/lab $verb NAME HOST..."
      more=("$1")
      shift
      ;;
  esac
  [ $# -gt 0 ] || die "usage: lab/lab $verb HOST..."
  # shellcheck disable=SC2046 # one word per host is meant
  [ "$1" != all ] || set -- $(host_numbers)
  for number in "$@"; do require_host "$number"; done
  for number in "$@"; do
    case $verb in
      cut | mend) "network_$verb" "$number" & ;;
      reset) reset_host "$number" "${more[@]}" & ;;
      *) "power_$verb" "$number" "${more[@]}" & ;;
    esac
    jobs+=($!)
  done
  for number in "${jobs[@]}"; do wait "$number" || failed=1; done
  return $failed
}
