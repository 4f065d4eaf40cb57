# Prints a file, byte for byte. Argument: its path.

. lib/stored-file.sh

open_stored "$1"
exec cat -- "$stored"
