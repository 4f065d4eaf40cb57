# Prints `socket ADDRESS:PORT` for each TCP socket at which the process `$pid` listens, in the hex of
# /proc/net/tcp. That format depends on the byte order, so `machine ARCHITECTURE` is printed first.

if [ "$pid" -ne 0 ]; then
  printf 'machine\t%s\n' "$(uname -m)"
  # shellcheck disable=SC2012 # one process for all links
  { ls -l "/proc/$pid/fd"; cat "/proc/$pid/net/tcp" "/proc/$pid/net/tcp6"; } |
    awk '$NF ~ /^socket:/ { own[$NF] = 1 } $4 == "0A" && ("socket:[" $10 "]") in own { print "socket\t" $2 }'
fi
