# Gives a verified snapshot its name, deletes the oldest ones, and prints their paths.
# Arguments: directory, folder with the snapshot, its name, prefix of this cluster's snapshots, how many to
# keep.

. lib/private-way.sh

dir=$1 folder=$2 name=$3 prefix=$4 keep=$5
guard "$dir"
[ ! -e "$dir/$name" ] || { echo "$dir/$name already exists" >&2; exit 23; }
chown root:root -- "$folder/snapshot.db" && chmod 0600 -- "$folder/snapshot.db" && sync -- "$folder/snapshot.db" || exit 23
mv -T -- "$folder/snapshot.db" "$dir/$name" && sync -- "$dir" || exit 23
rm -rf -- "$folder"
# The pattern matches only our own names. The new snapshot always stays, even if another runner's clock was
# ahead.
pattern="^${prefix}[0-9]\{8\}T[0-9]\{6\}Z-rev[0-9]\{1,\}\.db\$"
# shellcheck disable=SC2010 # only such names get through
ls -1 -- "$dir" | grep -e "$pattern" | grep -v -x -F -e "$name" | sort -r | tail -n +"$keep" | while IFS= read -r old; do
  [ -f "$dir/$old" ] && [ ! -L "$dir/$old" ] && rm -f -- "$dir/$old" && echo "$dir/$old"
done
exit 0
