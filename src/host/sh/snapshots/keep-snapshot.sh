# Renames a verified snapshot to the first free name, and deletes older snapshots. Prints that name, then the
# deleted paths.
# Arguments: snapshot directory, temporary directory with the snapshot, candidate names separated by spaces,
# the metadata to store beside the snapshot, MARKER-DIR, then the names of the snapshots to delete.
# The metadata is one line in `.NAME.info`, which is hidden so that users' scripts see only snapshots.
# Exits with 23 if all names are taken or a write fails.
# MARKER-DIR holds a symlink to each directory with temporary files, so that later runs can find leftovers.

. lib/path-checks.sh
. lib/durable.sh
. lib/marked-directory.sh

snapshot_dir=$1 temp_dir=$2 names=$3 metadata=$4 marker_dir=$5
shift 5
require_private "$snapshot_dir"
for name in $names; do [ -e "$snapshot_dir/$name" ] || break; done
[ ! -e "$snapshot_dir/$name" ] || { echo "$snapshot_dir/$name already exists" >&2; exit 23; }
chown root:root -- "$temp_dir/snapshot.db" && chmod 0600 -- "$temp_dir/snapshot.db" || exit 23
printf '%s\n' "$metadata" >"$temp_dir/info" || exit 23
durable_install "$temp_dir/info" "$snapshot_dir/.$name.info" "$temp_dir/snapshot.db" "$snapshot_dir/$name" || exit 23
durable_remove -r "$temp_dir" && unmark_directory "$snapshot_dir"
printf '%s\n' "$name"
# Never delete a snapshot that an unfinished restore uses. The file `.in-use` has its name.
in_use=$(cat -- "$snapshot_dir/.in-use" 2>/dev/null)
for old; do
  case $old in "$name" | "$in_use") continue ;; esac
  [ -f "$snapshot_dir/$old" ] && [ ! -L "$snapshot_dir/$old" ] && durable_remove "$snapshot_dir/$old" && echo "$snapshot_dir/$old"
done
for info in "$snapshot_dir"/.etcd-*-rev*.db.info; do
  old=${info##*/.}
  [ -e "$snapshot_dir/${old%.info}" ] || durable_remove "$info"
done
exit 0
