# Prints the free bytes of a member's disk on one line, then its connections to the other members.
# Arguments: peer port, data-dir.

. lib/free-bytes.sh
printf '%s\n' "$(free_bytes "$2" 2>/dev/null)"
ss -tin state established "( sport = :$1 or dport = :$1 )" 2>/dev/null | head -c 262144
