# Verifies a snapshot, and prints its SHA-256 and size. Exits with 22 if it is truncated or altered, which
# etcd's own `snapshot status` does not notice. Argument: the snapshot as etcd sent it. Exits with 23 for a
# file error.

. lib/path-checks.sh
. lib/sha256.sh

file=$1 directory=${1%/*}
require_private "$directory"
size=$(stat -c %s -- "$file") || exit 23
# A complete snapshot has whole database pages, then their 32-byte digest
# (server/etcdserver/api/v3rpc/maintenance.go Snapshot).
[ $((size % 512)) -eq 32 ] || exit 22
embedded_digest=$(tail -c 32 -- "$file" | od -An -v -tx1 | tr -d ' \n')
# One pass yields both the digest of the pages and that of the whole file.
rm -f -- "$directory/pages" && mkfifo -- "$directory/pages" || exit 23
{ head -c -32 <"$directory/pages" | sha256 >"$directory/sum"; } &
file_digest=$(tee -- "$directory/pages" <"$file" | sha256) || exit 23
wait $! || exit 23
read -r pages_digest _ <"$directory/sum" || exit 23
rm -f -- "$directory/pages" "$directory/sum"
[ "$pages_digest" = "$embedded_digest" ] || exit 22
echo "${file_digest%% *} $size"
