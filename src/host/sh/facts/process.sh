# Prints the command line, the binary and the start time of the process `$pid`.

name=
[ "$pid" -eq 0 ] || read -r name 2>/dev/null <"/proc/$pid/comm" || :
# The process is still systemd, named (etcd), until it executes etcd.
case $name in '('*) name= ;; esac
if [ -n "$name" ] && [ -e "/proc/$pid/exe" ]; then
  printf 'process\t%s\t' "$pid"
  coded 131072 "/proc/$pid/cmdline"
  if [ "/proc/$pid/exe" -ef "$bin/etcd" ]; then say exe same; else
    sum=$(sha256sum <"/proc/$pid/exe")
    say exe "${sum%% *}"
  fi
. lib/born.sh
fi
