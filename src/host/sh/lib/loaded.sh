# Functions that find out whether a member's files have changed since the running etcd loaded them. File times
# and systemd's NeedDaemonReload cannot show that, because they also change without an edit. So each deploy
# writes `$checksum_file`: the service's InvocationID on the first line, then the output of sha256sum.
# The including script sets `$service`, `$state_dir`, `$unit_dir`, `$tab`, `$newline`, and `$properties` (the
# output of `systemctl show`).

. lib/unit-files.sh
. lib/recorded-checksums.sh

# `matches_recorded_checksum PATH` succeeds if the running etcd has loaded the file's current content. The
# caller must first store the output of compare_with_recorded_checksums in `$comparison`.
matches_recorded_checksum() { case $comparison$newline in *"${tab}same$tab$1$newline"*) ;; *) return 1 ;; esac; }

# Prints the service's unit and its drop-ins, both those on disk and those that systemd has loaded. Omits
# drop-ins for all services, which belong to the distribution, and come and go with its packages.
files_of_unit() {
  get_property FragmentPath
  {
    [ ! -f "$unit_dir/$service.service" ] || echo "$unit_dir/$service.service"
    echo "$value"
    drop_ins "$service"
    get_property DropInPaths
    echo "$value" | tr ' ' '\n'
  } | grep -v -e '/service\.d/' -e '^$' | sort -u
}

# Succeeds if no file of the unit has changed since systemd loaded it. NeedDaemonReload cannot tell: it
# compares mtimes, and since systemd 255 it is set for all units once any was enabled or masked without a
# reload (src/core/unit.c, unit_need_daemon_reload).
is_unit_loaded() {
  get_property NeedDaemonReload
  [ "$value" = yes ] || return 0
  # Find when systemd last loaded its units. Before systemd 250 a reload is not timestamped, so this is the
  # time of the boot.
  loaded_at=$(
    systemctl show --timestamp=us+utc -p UnitsLoadStartTimestamp,UnitsLoadTimestamp 2>/dev/null |
      cut -s -d ' ' -f 2,3 | LC_ALL=C sort | tail -n 1
  )
  files_of_unit | while IFS= read -r file; do
    matches_recorded_checksum "$file" && continue
    changed_at=$(TZ=UTC stat -L -c %z -- "$file" 2>/dev/null) || exit
    printf '%s\n' "$changed_at" "$loaded_at" | LC_ALL=C sort -c 2>/dev/null || exit
  done
}
