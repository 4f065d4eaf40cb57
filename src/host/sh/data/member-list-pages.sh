# Prints the database pages that hold the member list. Arguments: the database, which may be in use, and
# optionally `quick` for a single pass that also works on a busy database.

. lib/database-pages.sh
database_pages "$@"
