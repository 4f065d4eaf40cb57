# Prints `deleted-drop-in PATH [in-use]` if etcd-deploy's drop-in is gone, although systemd has loaded it or
# a run has recorded it (lib/loaded.sh). `in-use` means that the process `$pid` was started with it. Starts no
# process unless the drop-in is gone. Part of inspect/host-signals.sh, after signals/ca-files.sh.

drop_in=$unit_path.d/zz-etcd-deploy.conf
# shellcheck disable=SC2329 # each_line calls it
is_flag_of_unit() {
  case $1 in --*) ;; *) return 0 ;; esac
  # systemd shows variables unexpanded, so only the name of a flag can be compared then.
  case $exec_start in *\$*) set -- "${1%%=*}" ;; esac
  case "$exec_start $process_variables" in *"$1"*) ;; *) return 1 ;; esac
}
has_flag_that_unit_lacks() {
  process_variables=$(tr '\0' ' ' <"/proc/$pid/environ")
  ! each_line "$(tr '\0' '\n' <"/proc/$pid/cmdline")" is_flag_of_unit
}
report_deleted_drop_in() {
  recorded_id='' is_recorded='' use=''
  [ ! -f "$checksum_file" ] || {
    read -r recorded_id
    while read -r _ path; do [ "$path" != "$drop_in" ] || is_recorded=yes; done
  } <"$checksum_file"
  get_property DropInPaths
  case " $value " in *" $drop_in "*) use=in-use ;; *)
    [ -n "$is_recorded" ] || return 0
    # The record outlives a return to the original tool, so a later process needs further evidence.
    if [ "$pid" -ne 0 ] && { [ "$recorded_id" = "$invocation" ] || has_flag_that_unit_lacks; }; then use=in-use; fi ;;
  esac
  print_row deleted-drop-in "$drop_in" "$use"
}
[ -e "$drop_in" ] || [ -z "$properties" ] || [ -n "$container" ] || report_deleted_drop_in 2>/dev/null
