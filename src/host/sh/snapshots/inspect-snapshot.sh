# Reads a stored snapshot. Read-only. Prints one line each: its size, its first 512 bytes in base64,
# its last 32 bytes in hex, the SHA-256 without them, and that of the whole file. The database pages that lead
# to its buckets follow, as `NUMBER<TAB>BASE64`.
# Argument: the file. Exits with 23 if it is missing, unreadable or a symlink.

. lib/stored-file.sh
. lib/sha256.sh
. lib/database-pages.sh

# This sets `$source_path` to a path to the file that no other user can redirect.
open_restore_source "$1"
file=$source_path
stat -L -c %s -- "$file" || exit 23
head -c 512 -- "$file" | base64 -w0
echo
tail -c 32 -- "$file" | od -An -v -tx1 | tr -d ' \n'
echo
head -c -32 -- "$file" | sha256
sha256 <"$file" || exit 23
# Invalid numbers in a corrupt file may abort the shell, so use a subshell. The digest detects the corruption.
(database_pages "$file") 2>/dev/null
exit 0
