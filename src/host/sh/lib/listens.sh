# `is_listening PORT` succeeds if something listens on that TCP port, at any address. ss asks the kernel for
# just that socket. The table of all connections is long on a large machine, and is read only if ss fails.

is_listening() {
  if listening=$(ss -Htn state listening "sport = :$1" 2>/dev/null); then [ -n "$listening" ]; return; fi
  grep -qE "^ *[0-9]+: [0-9A-F]+:$(printf %04X "$1") [0-9A-F]+:0000 0A " /proc/net/tcp /proc/net/tcp6 2>/dev/null
}
