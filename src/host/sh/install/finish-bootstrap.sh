# Removes the bootstrap marker, if it exists, then records the checksums of the files that the member has loaded.
# Arguments: the marker's path, then those of record-loaded.sh.

. lib/path-checks.sh
. lib/durable.sh

[ ! -e "$1" ] || { guard "${1%/*}" && durable_remove "$1"; } || exit
shift
# The record is optional, so only the removal decides the exit code.
(
. lib/record-loaded.sh
) || :
