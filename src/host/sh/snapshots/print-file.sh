# Prints a file, byte for byte. Argument: its path.

. lib/stored-file.sh

open_restore_source "$1"
exec cat -- "$source_path"
