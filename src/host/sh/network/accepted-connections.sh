# Prints the other end of each TCP connection that is established to a port of this host, as ADDRESS:PORT in
# the hex of /proc/net/tcp. Argument: port.

cat /proc/net/tcp /proc/net/tcp6 2>/dev/null |
  awk -v port="$(printf ':%04X' "$1")" '$4 == "01" && substr($2, length($2) - 4) == port { print $3 }' | head -n 10000
