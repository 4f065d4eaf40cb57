# Prints the database pages that hold the member list. Arguments: the database, which may be in use, and
# optionally `quick` for a single pass that also works on a busy database.
# The first line is `PAGE-SIZE<TAB>BASE64-HEADER`, and each further line is `PAGE-NUMBER<TAB>BASE64`.

. lib/database-pages.sh
database_pages "$@"
