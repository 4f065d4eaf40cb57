# Functions that find out whether a member's files have changed since the running etcd loaded them. File times
# and systemd's NeedDaemonReload cannot show that, because they also change without an edit. So each deploy
# writes `$checksum_file`: the service's InvocationID on the first line, then the output of sha256sum.
# The including script sets `$service`, `$state_dir`, `$unit_dir`, `$tab`, `$newline`, and `$properties` (the
# output of `systemctl show`).

. lib/unit-files.sh
checksum_file=${state_dir%/*}/.${state_dir##*/}.loaded

# `get_property NAME` sets `$value` to a property in `$properties`, or to '' if it is missing.
get_property() {
  value=$newline$properties
  case $value in *"$newline$1="*) value=${value#*"$newline$1="} value=${value%%"$newline"*} ;; *) value= ;; esac
}

# Prints the SHA-256 of files. It has a time limit, because the service user could replace a file with a pipe,
# which would block forever.
checksums() { timeout 5 sha256sum -- "$@" 2>/dev/null </dev/null; }

# Compares files with the checksums that were recorded for the running etcd, and prints
# `loaded<TAB>same|changed<TAB>PATH` for each. After a reboot, prints only the unchanged files. After any
# other restart prints nothing, because somebody may have tried out an edit and undone it.
compare_with_recorded_checksums() {
  [ -f "$checksum_file" ] && { read -r recorded_id && recorded=$(cat); } <"$checksum_file" || return 0
  get_property InvocationID && invocation_id=$value
  get_property ActiveExitTimestampMonotonic
  [ "$recorded_id" = "$invocation_id" ] || [ "$value" = 0 ] || return 0
  printf '%s\n' "$recorded" | {
    set --
    while read -r _ path; do set -- "$@" "$path"; done
    checksums "$@"
  } | while IFS= read -r line; do
    case $newline$recorded$newline in
      *"$newline$line$newline"*) printf 'loaded\tsame\t%s\n' "${line#*  }" ;;
      *) [ "$recorded_id" != "$invocation_id" ] || printf 'loaded\tchanged\t%s\n' "${line#*  }" ;;
    esac
  done
}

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
