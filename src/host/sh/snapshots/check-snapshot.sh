# Verifies a snapshot, and prints its SHA-256 and size. Exits with 22 if it is truncated or altered, which
# etcd's own `snapshot status` does not notice.
# Argument: the snapshot as etcd sent it.

. lib/path-checks.sh
. lib/sha256.sh

file=$1 folder=${1%/*}
guard "$folder"
size=$(stat -c %s -- "$file") || exit 23
# A complete snapshot has whole database pages, then their 32-byte digest
# (server/etcdserver/api/v3rpc/maintenance.go Snapshot).
[ $((size % 512)) -eq 32 ] || exit 22
sent=$(tail -c 32 -- "$file" | od -An -v -tx1 | tr -d ' \n')
# One pass yields both the digest of the pages and that of the whole file.
rm -f -- "$folder/pages" && mkfifo -- "$folder/pages" || exit 23
{ head -c -32 <"$folder/pages" | sha256 >"$folder/sum"; } &
whole=$(tee -- "$folder/pages" <"$file" | sha256) || exit 23
wait $! || exit 23
read -r pages _ <"$folder/sum" || exit 23
rm -f -- "$folder/pages" "$folder/sum"
[ "$pages" = "$sent" ] || exit 22
echo "${whole%% *} $size"
