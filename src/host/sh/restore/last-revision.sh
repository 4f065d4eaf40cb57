# Prints the data from which a cluster's last revision is determined. Read-only. The first line is `notes`,
# then the marker files of the latest destroy and the latest restore, in base64. The other lines are database
# pages (`NUMBER<TAB>BASE64`), from the data that a destroy has renamed, or else from the current data.
# Arguments: the service's state directory, the data directory, the cluster's ID.

. lib/path-checks.sh
. lib/database-pages.sh

require_private "$1"
printf notes
for file in "$1/destroyed/member" "$1/restored"; do
  printf '\t'
  [ ! -f "$file" ] || head -c 65536 -- "$file" | base64 -w0
done
echo
database=$2/member/snap/db
for file in "$2/member.removed-$3"-*/snap/db; do [ ! -f "$file" ] || database=$file; done
database_pages "$database"
