# Prints rows on the member's process `$pid`: its command line (`process`), whether it runs the installed
# binary (`exe same`, or else its digest), whether it is `suspended`, its start time, and which files are
# unchanged since it loaded them (lib/loaded.sh). Part of inspect/facts.sh.

. lib/suspended.sh
. lib/loaded.sh
name=
[ "$pid" -eq 0 ] || read -r name 2>/dev/null <"/proc/$pid/comm" || :
# Ignore a process named `(etcd)`: that is systemd's child before it has executed etcd.
case $name in '('*) name= ;; esac
if [ -n "$name" ] && [ -e "/proc/$pid/exe" ]; then
  printf 'process\t%s\t' "$pid"
  print_base64 131072 "/proc/$pid/cmdline"
  if [ "/proc/$pid/exe" -ef "$bin_dir/etcd" ]; then print_row exe same; else
    sum=$(sha256sum <"/proc/$pid/exe")
    # Hash the installed binary too, because its digest may not have been recorded.
    [ "$sum" != "$(sha256sum 2>/dev/null <"$bin_dir/etcd")" ] || sum=same
    print_row exe "${sum%% *}"
  fi
  ! is_suspended "$pid" || print_row suspended "$suspension"
  properties=$unit_status
  get_property ExecMainStartTimestamp && start_timestamp=$value
. lib/process-start-time.sh
  comparison=$(compare_with_recorded_checksums)
  printf '%s\n' "$comparison"
  ! is_unit_loaded || print_row unit-loaded yes
fi
