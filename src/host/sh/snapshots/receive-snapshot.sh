# Stores a snapshot that only root can read, unless it is already there. The file is renamed into place once
# its digest matches. Exits with 21 if space is short, and with 22 if the digest differs.
# Arguments: path, size, SHA-256, and the file on this host to copy. Without that file, stdin is read.
# Exits with 23 for a file error. `open_restore_source` sets `$source_path` to a safe path to the file to
# copy.

. lib/stored-file.sh
. lib/durable.sh
. lib/sha256.sh
. lib/free-bytes.sh

path=$1 size=$2 expected_digest=$3 local_source=$4 source_path=-
require_private "${path%/*}"
has_digest() { digest=$(sha256 <"$1") && [ "${digest%% *}" = "$expected_digest" ]; }
if [ -f "$path" ] && [ ! -L "$path" ] && has_digest "$path"; then exit 0; fi
[ -z "$local_source" ] || open_restore_source "$local_source"
durable_remove "$path".part-* || exit 23
free=$(free_bytes "${path%/*}") || exit 23
if [ "$free" -lt "$size" ]; then echo "$free" >&2; exit 21; fi
part=$path.part-$$
trap 'rm -f -- "$part"' EXIT
trap 'exit 23' HUP INT TERM PIPE
umask 077
cat -- "$source_path" >"$part" || exit 23
has_digest "$part" || exit 22
durable_install "$part" "$path" || exit 23
