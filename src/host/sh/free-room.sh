# Prints the free bytes of a file system. Argument: a directory on it.

df -P -k -- "$1" | awk 'NR == 2 { printf "%.0f", $4 * 1024 }'
