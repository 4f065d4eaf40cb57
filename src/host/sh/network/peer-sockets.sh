# Prints a member's connections to the other members. Argument: peer port.

ss -tin state established "( sport = :$1 or dport = :$1 )" 2>/dev/null | head -c 262144
