# Prints the database pages that hold the member list. Argument: the database, which may be in use.

. lib/database-pages.sh
database_pages "$1"
