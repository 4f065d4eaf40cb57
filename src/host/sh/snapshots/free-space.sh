# Prints the free bytes of a file system. Argument: a directory on it.

. lib/free-bytes.sh
free_bytes "$1"
