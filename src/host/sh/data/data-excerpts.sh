# Prints these excerpts of a member's data. Arguments: its WAL directory, its database.
# 1. The first bytes of the newest WAL file, in hex.
# 2. An offset that is a multiple of eight, and in base64 the last 256 KiB written to the file from there.
#    etcd preallocates 64 MiB.
# 3. The WAL and raft snapshot entries which show that a member has started, on one line.
# 4. The newest WAL entries that set a member's peer URLs, on one line.
# 5. The database pages that hold the member list.

. lib/database-pages.sh
last=
for file in "$1"/*.wal; do last=$file; done
[ -f "$last" ] || exit 0
head -c 160 -- "$last" | od -An -v -tx1 | tr -d ' \n'
echo
from=0 to=$(stat -L -c %s -- "$last")
while [ $((to - from)) -gt 4096 ]; do
  # shellcheck disable=SC2017 # a multiple of eight
  middle=$(((from + to) / 16 * 8))
  if [ "$(tail -c +$((middle + 1)) -- "$last" | head -c $((to - middle)) | tr -d '\0' | head -c 1 | wc -c)" -eq 0 ]; then
    to=$middle
  else
    from=$middle
  fi
done
from=$((to > 262144 ? (to - 262144) / 8 * 8 : 0))
printf '%s ' "$from"
tail -c +$((from + 1)) -- "$last" | head -c $((to - from)) | base64 -w0
echo
# A member publishes its client URLs through the log once it is up (server/etcdserver/server.go, publish).
# Up to 3.5 that entry contains the following key, which therefore shows that the member has started.
published='/0/members/[0-9a-f]{1,16}/attributes'
moved='[{]"id":[0-9]+,"peerURLs":\[("[^" ]+",?)+][}]'
found=$(cat -- "$1"/*.wal "${2%/*}"/*.snap 2>/dev/null | tr -d '\0' | LC_ALL=C timeout 60 grep -aoE "$published|$moved")
# Fail on a timeout: a member missing from an incomplete list would be treated as never started.
[ $? -ne 124 ] || { echo 'reading its log took more than a minute' >&2; exit 1; }
printf '%s\n' "$found" | grep -a '^/' | sort -u | tr '\n' ' '
echo
printf '%s\n' "$found" | grep -a '^{' | tail -n 500 | cut -b 1-1000 | tr '\n' ' '
echo
database_pages "$2"
