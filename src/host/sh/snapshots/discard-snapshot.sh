# Deletes an unfinished snapshot.
# Arguments: the directory that prepare-snapshot.sh created, and the directory for the symlinks that let later
# runs find leftover temporary files (lib/marked-directory.sh).

. lib/path-checks.sh
. lib/durable.sh
. lib/marked-directory.sh

markers=$2
guard "${1%/*}"
case $1 in */.etcd-deploy-snapshot-*) durable_remove -r "$1" && unmark_directory "${1%/*}" ;; *) exit 23 ;; esac
