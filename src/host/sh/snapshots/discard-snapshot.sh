# Deletes an unfinished snapshot. Argument: the directory that prepare-snapshot.sh created.

. lib/path-checks.sh
. lib/durable.sh

guard "${1%/*}"
case $1 in */.etcd-deploy-snapshot-*) durable_remove -r "$1" ;; *) exit 23 ;; esac
