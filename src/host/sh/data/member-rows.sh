# Prints the database pages that hold the member list. Arguments: the database, which may be in use, and
# optionally `quick`.

. lib/database-pages.sh
database_pages "$@"
