# Functions that find out whether a member's files have changed since the running etcd loaded them. File times
# and systemd's NeedDaemonReload cannot show that, because they also change without an edit. So a run that
# changes a cluster saves the files' checksums in the file `$record`: its first line is the service's
# InvocationID, and the rest is the output of sha256sum.
# The including script must set `$service`, `$state`, `$units`, `$tab` (a tab), `$end` (a newline), and
# `$shown` (the output of show_service, which runs `systemctl show`).

. lib/unit-files.sh
record=${state%/*}/.${state##*/}.loaded

# `shown_property NAME` sets `$value` to the systemd property NAME from the `systemctl show` output in
# `$shown`, or to '' if the property is missing.
shown_property() {
  value=$end$shown
  case $value in *"$end$1="*) value=${value#*"$end$1="} value=${value%%"$end"*} ;; *) value= ;; esac
}

# Prints the SHA-256 of files. It has a time limit, because an adopted member's user could replace a file with
# a pipe, which would block forever.
checksums() { timeout 5 sha256sum -- "$@" 2>/dev/null </dev/null; }

# Compares files with the checksums that were recorded for the running etcd, and prints
# `loaded<TAB>same|changed<TAB>PATH` for each. After a reboot, prints only the unchanged files. After any
# other restart prints nothing, because somebody may have tried out an edit and undone it.
compare_with_record() {
  [ -f "$record" ] && { read -r recorded_id && recorded=$(cat); } <"$record" || return 0
  shown_property InvocationID && invocation_id=$value
  shown_property ActiveExitTimestampMonotonic
  [ "$recorded_id" = "$invocation_id" ] || [ "$value" = 0 ] || return 0
  printf '%s\n' "$recorded" | {
    set --
    while read -r _ path; do set -- "$@" "$path"; done
    checksums "$@"
  } | while IFS= read -r line; do
    case $end$recorded$end in
      *"$end$line$end"*) printf 'loaded\tsame\t%s\n' "${line#*  }" ;;
      *) [ "$recorded_id" != "$invocation_id" ] || printf 'loaded\tchanged\t%s\n' "${line#*  }" ;;
    esac
  done
}

# `matches_record PATH` succeeds if the file still has the checksum that was saved for the running etcd, which
# means that etcd has loaded its current content. The caller must first store the output of
# compare_with_record in `$compared`.
matches_record() { case $compared$end in *"${tab}same$tab$1$end"*) ;; *) return 1 ;; esac; }

# Prints the service's unit and its drop-ins, both those on disk and those that systemd has loaded. Omits
# drop-ins for all services, which belong to the distribution, and come and go with its packages.
files_of_unit() {
  shown_property FragmentPath
  {
    [ ! -f "$units/$service.service" ] || echo "$units/$service.service"
    echo "$value"
    drop_ins "$service"
    shown_property DropInPaths
    echo "$value" | tr ' ' '\n'
  } | grep -v -e '/service\.d/' -e '^$' | sort -u
}

# Succeeds if no file of the unit has changed since systemd loaded it. NeedDaemonReload cannot tell: it compares
# mtimes, and since systemd 255 it is set for all units once any was enabled or masked without a reload
# (src/core/unit.c, unit_need_daemon_reload).
is_unit_loaded() {
  shown_property NeedDaemonReload
  [ "$value" = yes ] || return 0
  # Find when systemd last loaded its units. Before systemd 250 a reload is not timestamped, so this is the
  # time of the boot.
  loaded_at=$(
    systemctl show --timestamp=us+utc -p UnitsLoadStartTimestamp,UnitsLoadTimestamp 2>/dev/null |
      cut -s -d ' ' -f 2,3 | LC_ALL=C sort | tail -n 1
  )
  files_of_unit | while IFS= read -r file; do
    matches_record "$file" && continue
    changed_at=$(TZ=UTC stat -L -c %z -- "$file" 2>/dev/null) || exit
    printf '%s\n' "$changed_at" "$loaded_at" | LC_ALL=C sort -c 2>/dev/null || exit
  done
}
