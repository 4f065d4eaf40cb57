# Renames a verified snapshot to the first free name and prints it, then deletes older snapshots and prints
# their paths.
# Arguments: snapshot directory, temporary directory with the snapshot, candidate names separated by spaces,
# the metadata to store beside the snapshot, the directory for the symlinks that let later runs find leftover
# temporary files (lib/marked-directory.sh), then the names of the snapshots to delete.
# The metadata file is hidden, so that users' scripts see only snapshots.

. lib/path-checks.sh
. lib/durable.sh
. lib/marked-directory.sh

dir=$1 folder=$2 names=$3 record=$4 markers=$5
shift 5
guard "$dir"
for name in $names; do [ -e "$dir/$name" ] || break; done
[ ! -e "$dir/$name" ] || { echo "$dir/$name already exists" >&2; exit 23; }
chown root:root -- "$folder/snapshot.db" && chmod 0600 -- "$folder/snapshot.db" || exit 23
printf '%s\n' "$record" >"$folder/info" || exit 23
durable_install "$folder/info" "$dir/.$name.info" "$folder/snapshot.db" "$dir/$name" || exit 23
durable_remove -r "$folder" && unmark_directory "$dir"
printf '%s\n' "$name"
# Never delete a snapshot that an unfinished restore uses.
in_use=$(cat -- "$dir/.in-use" 2>/dev/null)
for old; do
  case $old in "$name" | "$in_use") continue ;; esac
  [ -f "$dir/$old" ] && [ ! -L "$dir/$old" ] && durable_remove "$dir/$old" && echo "$dir/$old"
done
for info in "$dir"/.etcd-*-rev*.db.info; do
  old=${info##*/.}
  [ -e "$dir/${old%.info}" ] || durable_remove "$info"
done
exit 0
