# Exits with 0 if a release is complete and unchanged. Argument: its directory.

. lib/path-checks.sh
. lib/intact.sh

intact "$1"
