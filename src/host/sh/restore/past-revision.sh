# Prints what shows how far a cluster's revision had got. The first line has the notes of the latest destroy
# and the latest restore, in base64. The others are pages of its database. Writes nothing.
# Arguments: the service's state folder, the data directory, the cluster's ID.

. lib/private-way.sh
. lib/database-pages.sh

guard "$1"
printf notes
for file in "$1/destroyed/member" "$1/restored"; do
  printf '\t'
  [ ! -f "$file" ] || head -c 65536 -- "$file" | base64 -w0
done
echo
database=$2/member/snap/db
for file in "$2/member.removed-$3"-*/snap/db; do [ ! -f "$file" ] || database=$file; done
database_pages "$database"
