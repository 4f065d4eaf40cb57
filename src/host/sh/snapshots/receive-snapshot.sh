# Stores a snapshot that only root can read, unless it exists. It is renamed into place once its digest
# matches.
# Exits with 21 if space is short, and with 22 if the digest differs.
# Arguments: path, size, SHA-256, and the file on this host to copy. Without that file, stdin is read.

. lib/stored-file.sh
. lib/durable.sh
. lib/sha256.sh
. lib/free-bytes.sh

path=$1 size=$2 sum=$3 from=$4 stored=-
guard "${path%/*}"
has_digest() { found=$(sha256 <"$1") && [ "${found%% *}" = "$sum" ]; }
if [ -f "$path" ] && [ ! -L "$path" ] && has_digest "$path"; then exit 0; fi
[ -z "$from" ] || open_stored "$from"
durable_remove "$path".part-* || exit 23
free=$(free_bytes "${path%/*}") || exit 23
if [ "$free" -lt "$size" ]; then echo "$free" >&2; exit 21; fi
part=$path.part-$$
trap 'rm -f -- "$part"' EXIT
trap 'exit 23' HUP INT TERM PIPE
umask 077
cat -- "$stored" >"$part" || exit 23
has_digest "$part" || exit 22
durable_install "$part" "$path" || exit 23
