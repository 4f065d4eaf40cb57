# Prints a file, byte for byte. Argument: its path. Exits with 23 if it is missing or a symlink.

. lib/stored-file.sh

# This sets `$source_path` to a path to the file that no other user can redirect.
open_restore_source "$1"
exec cat -- "$source_path"
