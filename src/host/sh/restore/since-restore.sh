# Prints the seconds since the marker file of a restore was written, and then `later` if a snapshot of the
# restored cluster was taken after that. Read-only.
# Arguments: the marker file, snapshot-dir, the cluster's ID.

[ -f "$1" ] || exit 0
echo $(($(date +%s) - $(stat -c %Y -- "$1")))
for file in "$2/etcd-$3"-*.db; do
  [ ! "$file" -nt "$1" ] || { echo later; break; }
done
