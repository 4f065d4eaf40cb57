# Removes the file that marks an unfinished bootstrap, then records which files the member has loaded.
# Arguments: the marker's path, then those of record-loaded.sh.

. lib/path-checks.sh
. lib/durable.sh

[ ! -e "$1" ] || { require_private "${1%/*}" && durable_remove "$1"; } || exit
shift
# Recording the loaded files is optional, so only the removal decides the exit code.
(
. lib/record-loaded.sh
) || :
