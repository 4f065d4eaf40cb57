# Deletes an unfinished snapshot.
# Arguments: the directory that prepare-snapshot.sh created, the marker directory (lib/marked-directory.sh).

. lib/path-checks.sh
. lib/durable.sh
. lib/marked-directory.sh

marker_dir=$2
require_private "${1%/*}"
case $1 in */.etcd-deploy-snapshot-*) durable_remove -r "$1" && unmark_directory "${1%/*}" ;; *) exit 23 ;; esac
