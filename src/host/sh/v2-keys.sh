# Looks for v2 data in the latest raft snapshot, which holds the v2 store as JSON. Keys are below /1, users
# and roles below /2 (etcd server/etcdserver/api/membership/storev2.go, IsMetaStoreOnly).
# Argument: the data directory of an etcd 3.4 member.

last=
for file in "$1"/member/snap/*.snap; do last=$file; done
if [ ! -f "$last" ]; then
  echo none
elif LC_ALL=C grep -q -e '"Path":"/1/' -e '"Path":"/2/users/' -e '"Path":"/2/roles/' "$last"; then
  echo keys
else
  echo clean
fi
