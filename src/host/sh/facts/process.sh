# Prints the command line, the binary, any suspension and the start time of the process `$pid`, and which of its
# files are still as it loaded them.

. lib/suspended.sh
. lib/loaded.sh
name=
[ "$pid" -eq 0 ] || read -r name 2>/dev/null <"/proc/$pid/comm" || :
# The process is still systemd, named (etcd), until it executes etcd.
case $name in '('*) name= ;; esac
if [ -n "$name" ] && [ -e "/proc/$pid/exe" ]; then
  printf 'process\t%s\t' "$pid"
  coded 131072 "/proc/$pid/cmdline"
  if [ "/proc/$pid/exe" -ef "$bin/etcd" ]; then say exe same; else
    sum=$(sha256sum <"/proc/$pid/exe")
    # Hash the installed binary too, because the manifest may not record its digest.
    [ "$sum" != "$(sha256sum 2>/dev/null <"$bin/etcd")" ] || sum=same
    say exe "${sum%% *}"
  fi
  ! suspension_of "$pid" || say suspended "$suspension"
  shown=$slow
  shown_property ExecMainStartTimestamp && started_at=$value
. lib/process-start-time.sh
  compared=$(compare_with_record)
  printf '%s\n' "$compared"
  ! is_unit_loaded || say unit-loaded yes
fi
