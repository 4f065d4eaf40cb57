# Prints these rows on the member's process `$pid`. Part of inspect/facts.sh, which sets `$bin_dir`, and
# `$service_facts` with the output of `systemctl show`.
# - `process PID ARGV`, and `exe same` if it runs the installed binary, or else `exe SHA256`
# - `suspended signal|freezer`, from the `$suspension` that is_suspended sets
# - `born SECONDS`: its start time, which lib/process-start-time.sh prints, given `$start_timestamp`
# - `loaded-by SECONDS`: when it had read its files (lib/load-time.sh)
# - `loaded same|changed PATH`: whether a file has changed since etcd read it (lib/loaded.sh)
# - `unit-loaded`: no file of the unit has changed since systemd read it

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
  # get_property looks up a name in `$properties`, and sets `$value`.
  properties=$service_facts
  get_property ExecMainStartTimestamp && start_timestamp=$value
  . lib/process-start-time.sh
  . lib/load-time.sh
  comparison=$(compare_with_recorded_checksums)
  printf '%s\n' "$comparison"
  ! is_unit_loaded || print_row unit-loaded yes
fi
