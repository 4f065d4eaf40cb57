# Exits with 0 if a release is complete and unchanged. Argument: its directory.

. lib/private-way.sh
. lib/intact.sh

intact "$1"
