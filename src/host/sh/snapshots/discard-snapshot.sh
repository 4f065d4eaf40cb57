# Deletes an unfinished snapshot. Exits with 23 if the path is not such a temporary directory.
# Arguments: the directory that prepare-snapshot.sh created, MARKER-DIR.
# MARKER-DIR holds a symlink to each directory with temporary files, so that later runs can find leftovers.

. lib/path-checks.sh
. lib/durable.sh
. lib/marked-directory.sh

marker_dir=$2
require_private "${1%/*}"
case $1 in */.etcd-deploy-snapshot-*) durable_remove -r "$1" && unmark_directory "${1%/*}" ;; *) exit 23 ;; esac
