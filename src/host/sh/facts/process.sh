# Prints the command line, the binary, any suspension and the start time of the process `$pid`, and which of its
# files are still as it loaded them.

. lib/suspended.sh
. lib/loaded.sh
name=
[ "$pid" -eq 0 ] || read -r name 2>/dev/null <"/proc/$pid/comm" || :
# Ignore a process named `(etcd)`: that is systemd's child before it has executed etcd.
case $name in '('*) name= ;; esac
if [ -n "$name" ] && [ -e "/proc/$pid/exe" ]; then
  printf 'process\t%s\t' "$pid"
  coded 131072 "/proc/$pid/cmdline"
  if [ "/proc/$pid/exe" -ef "$bin/etcd" ]; then say exe same; else
    sum=$(sha256sum <"/proc/$pid/exe")
    # Compare the running binary with the installed one by hashing both, because the digest of the installed
    # one may not have been recorded.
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
