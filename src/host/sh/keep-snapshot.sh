# Arguments: directory, folder with the checked snapshot, its name, how names of this cluster's begin, how many to keep. Prints a line for
# each older one that it deleted.

. lib/private-way.sh

dir=$1 folder=$2 name=$3 prefix=$4 keep=$5
guard "$dir"
[ ! -e "$dir/$name" ] || { echo "$dir/$name already exists" >&2; exit 23; }
chown root:root -- "$folder/snapshot.db" && chmod 0600 -- "$folder/snapshot.db" && sync -- "$folder/snapshot.db" || exit 23
mv -T -- "$folder/snapshot.db" "$dir/$name" && sync -- "$dir" || exit 23
rm -rf -- "$folder"
# Only names that nobody but us would give. The new one stays, whatever the clocks of other runners have made of the names of others.
pattern="^${prefix}[0-9]\{8\}T[0-9]\{6\}Z-rev[0-9]\{1,\}\.db\$"
# shellcheck disable=SC2010 # only such names get through
ls -1 -- "$dir" | grep -e "$pattern" | grep -v -x -F -e "$name" | sort -r | tail -n +"$keep" | while IFS= read -r old; do
  [ -f "$dir/$old" ] && [ ! -L "$dir/$old" ] && rm -f -- "$dir/$old" && echo "$dir/$old"
done
exit 0
