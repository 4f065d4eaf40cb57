# Prints what earlier runs of etcd-deploy have left on the host about their operations. Each row begins with
# one of these keys, and file contents are in base64:
# - `destroyed MEMBER UNIT`: a service that `destroy` removed, with the saved description of its member and
#   its saved unit file
# - `restored JSON`, `restoring JSON`: the details of the latest finished snapshot restore of `$service`, and
#   those of an unfinished one
# - `newdata`: the data directory contains the new data that a restore builds before it replaces the old data
# - `aside PATH`: an old data directory that was renamed instead of deleted. The path is in plain text.
# - `switched CLUSTER`: a run enabled authentication in this cluster, and has not verified the logins yet
# - `users`: a run changed etcd users, and has not verified their logins yet
# - `turn NAME TEXT`: the name and content of a file that exists while a rolling operation (such as an upgrade
#   or a restart) has begun on a member and has not finished with it

file_as_base64() { [ ! -f "$1" ] || head -c 65536 -- "$1" | base64 -w0; }
for file in "${state_dir%/*}"/*/destroyed/member; do
  [ -f "$file" ] || continue
  destroyed_state_dir=${file%/destroyed/member}
  print_row destroyed "$(file_as_base64 "$file")" "$(file_as_base64 "$destroyed_state_dir/destroyed/${destroyed_state_dir##*/}.service")"
done
[ ! -f "$state_dir/restored" ] || print_row restored "$(file_as_base64 "$state_dir/restored")"
[ ! -f "$state_dir/restore" ] || print_row restoring "$(file_as_base64 "$state_dir/restore")"
[ ! -f "$state_dir/authentication/cluster" ] || print_row switched "$(file_as_base64 "$state_dir/authentication/cluster")"
[ ! -f "$state_dir/users" ] || print_row users yes
for file in "$state_dir"/turn "$state_dir"/turn-*; do [ ! -f "$file" ] || print_row turn "${file##*/}" "$(file_as_base64 "$file")"; done
[ ! -e "$data_dir/.etcd-deploy-restore" ] || print_row newdata yes
for file in "$data_dir"/member.*Z ${wal_dir:+"$wal_dir".*Z "$wal_dir"/wal.*Z}; do
  # Skip unusual names: the service user could put a line break in one to inject an output row.
  case ${file#"$data_dir/"} in *[!A-Za-z0-9/._-]*) ;; *) [ ! -d "$file" ] || print_row aside "$file" ;; esac
done
