# Lists the clients of a port, each once: `address ADDRESS` for those connected to this host, and
# `program NAME` for local programs connected to any host. Exits with 3 without ss.
# Argument: port.

command -v ss >/dev/null || exit 3
{
  ss -Htn state established "sport = :$1" | while read -r _ _ _ peer _; do
    peer=${peer%:*} peer=${peer#[} peer=${peer%]}
    echo "address ${peer#::ffff:}"
  done
  ss -Htnp state established "dport = :$1" | sed -n 's/.*users:(("\([^"]*\)".*/program \1/p'
} 2>/dev/null | sort -u | head -n 100
