# Gives a verified snapshot its name, deletes the oldest ones, and prints their paths.
# Arguments: directory, folder with the snapshot, its name, prefix of this cluster's snapshots, how many to
# keep, and the record to store beside it. The record is hidden, so that people's scripts see only snapshots.

. lib/private-way.sh

dir=$1 folder=$2 name=$3 prefix=$4 keep=$5 record=$6
guard "$dir"
[ ! -e "$dir/$name" ] || { echo "$dir/$name already exists" >&2; exit 23; }
chown root:root -- "$folder/snapshot.db" && chmod 0600 -- "$folder/snapshot.db" && sync -- "$folder/snapshot.db" || exit 23
(umask 077 && printf '%s\n' "$record" >"$folder/info") && mv -T -- "$folder/info" "$dir/.$name.info" || exit 23
mv -T -- "$folder/snapshot.db" "$dir/$name" && sync -- "$dir" || exit 23
rm -rf -- "$folder"
# The pattern matches only our own names. The new snapshot always stays, even if another runner's clock was
# ahead. So does the one that an unfinished restore uses.
pattern="^${prefix}[0-9]\{8\}T[0-9]\{6\}Z-rev[0-9]\{1,\}\.db\$"
in_use=$(cat -- "$dir/.in-use" 2>/dev/null)
# shellcheck disable=SC2010 # only such names get through
ls -1 -- "$dir" | grep -e "$pattern" | grep -v -x -F -e "$name" | sort -r | tail -n +"$keep" | while IFS= read -r old; do
  [ "$old" != "$in_use" ] || continue
  [ -f "$dir/$old" ] && [ ! -L "$dir/$old" ] && rm -f -- "$dir/$old" && echo "$dir/$old"
done
for info in "$dir"/.etcd-*-rev*.db.info; do
  old=${info##*/.}
  [ -e "$dir/${old%.info}" ] || rm -f -- "$info"
done
exit 0
