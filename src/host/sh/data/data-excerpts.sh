# Prints these excerpts of a member's data, or nothing if it has no WAL. Arguments: WAL directory, database.
# 1. The first bytes of the newest WAL file, in hex.
# 2. An offset that is a multiple of eight, and from there the last 256 KiB written to that file, in base64.
# 3. The WAL and raft snapshot entries which show that a member has started, on one line.
# 4. The newest WAL entries that set a member's peer URLs, on one line.
# 5. The database pages that hold the member list: a header line, then a line `NUMBER BASE64` for each page.

. lib/database-pages.sh
newest_wal=
for file in "$1"/*.wal; do newest_wal=$file; done
[ -f "$newest_wal" ] || exit 0
head -c 160 -- "$newest_wal" | od -An -v -tx1 | tr -d ' \n'
echo
# etcd preallocates 64 MiB of zeros, so find the end of the written part by binary search.
from=0 to=$(stat -L -c %s -- "$newest_wal")
while [ $((to - from)) -gt 4096 ]; do
  # shellcheck disable=SC2017 # a multiple of eight
  middle=$(((from + to) / 16 * 8))
  if [ "$(tail -c +$((middle + 1)) -- "$newest_wal" | head -c $((to - middle)) | tr -d '\0' | head -c 1 | wc -c)" -eq 0 ]; then
    to=$middle
  else
    from=$middle
  fi
done
from=$((to > 262144 ? (to - 262144) / 8 * 8 : 0))
printf '%s ' "$from"
tail -c +$((from + 1)) -- "$newest_wal" | head -c $((to - from)) | base64 -w0
echo
# A member publishes its client URLs through the WAL once it is up (server/etcdserver/server.go, publish). Up
# to 3.5 that entry contains the following key, which therefore shows that the member has started.
published_pattern='/0/members/[0-9a-f]{1,16}/attributes'
peer_urls_pattern='[{]"id":[0-9]+,"peerURLs":\[("[^" ]+",?)+][}]'
matches=$(cat -- "$1"/*.wal "${2%/*}"/*.snap 2>/dev/null | tr -d '\0' |
  LC_ALL=C timeout 60 grep -aoE "$published_pattern|$peer_urls_pattern")
# Fail on a timeout: a member missing from an incomplete list would be treated as never started.
[ $? -ne 124 ] || { echo 'reading its log took more than a minute' >&2; exit 1; }
printf '%s\n' "$matches" | grep -a '^/' | sort -u | tr '\n' ' '
echo
printf '%s\n' "$matches" | grep -a '^{' | tail -n 500 | cut -b 1-1000 | tr '\n' ' '
echo
database_pages "$2"
