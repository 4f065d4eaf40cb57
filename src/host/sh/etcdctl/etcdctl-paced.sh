# Runs etcdctl like etcdctl.sh, and keeps syncing the file that it writes. Arguments: that file, seconds, then
# the program and its arguments.
#
# `snapshot save` syncs only once, at the end (client/v3/snapshot/v3_snapshot.go). With a large database, the
# syncs of etcd's WAL on that disk then wait behind the whole file. A write error still reaches etcdctl's own
# sync, because Linux 4.13 and later report it on every open descriptor.

. lib/durable.sh
# This sets `$clean_env`, a command prefix that drops the inherited environment.
. lib/etcdctl-environment.sh
output_file=$1 seconds=$2
shift 2
# `$$` is etcdctl's timeout(1) after the exec.
while sleep 0.02 && kill -0 $$; do
  sync_paths "$output_file" || break
done </dev/null >/dev/null 2>&1 &
# shellcheck disable=SC2086 # word splitting is intended
exec $clean_env timeout -k 1 "$seconds" "$@"
