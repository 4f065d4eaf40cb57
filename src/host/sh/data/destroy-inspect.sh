# Prints what `destroy` needs to know about a member. Read-only. lib/destroy.sh sets the path variables from
# the arguments: state directory, unit directory, service, data-dir, WAL directory or ''.
# The last rows are database pages (`NUMBER BASE64`). The others are `NAME<TAB>BASE64`:
# - `unit`, `unit-text`: the unit file's path and text. `active`, `enabled`: the service runs, or is enabled.
# - `fenced`: a drop-in blocks starts. `wanted`: the units that pull in the service.
# - `dependent`: a running unit that depends on the service. `moving`: a move of the data is unfinished.
# - `ours`: a marker file or drop-in of etcd-deploy can be deleted.
# - `keeps-drop-in`: etcd-deploy's drop-in must stay, because it upgraded another tool's unit or enabled TLS.
# - `data`: a data or WAL directory that exists. `fixed`: such a directory that cannot be renamed.
# - `aside`: old data that an earlier run renamed. `address`: an address of the host, if it has no data.
# - `note`: the marker file of a destroy or restore. `log`: the first bytes of the newest WAL file.

. lib/destroy.sh
. lib/database-pages.sh
. lib/dependents.sh
print_stdin_row() { printf '%s\t%s\n' "$1" "$(head -c 65536 | base64 -w0)"; }
print_row() { printf %s "$2" | print_stdin_row "$1"; }

unit=$unit_dir/$service.service
[ -f "$unit" ] || unit=$(service_property "$service" FragmentPath)
if [ -f "$unit" ]; then print_row unit "$unit" && print_stdin_row unit-text <"$unit"; fi
is_stopped || print_row active yes
[ ! -f "$state_dir/previous/moves" ] || print_row moving yes
running_dependents "$service" | while IFS= read -r name; do print_row dependent "$name"; done
case $(service_property "$service" UnitFileState) in enabled*) print_row enabled yes ;; esac
[ ! -f "$block_drop_in" ] || print_row fenced yes
for name in WantedBy UpheldBy; do service_property "$service" $name | print_stdin_row wanted; done
for name in $state_files; do [ ! -e "$state_dir/$name" ] || print_row ours yes; done
if keeps_drop_in; then print_row keeps-drop-in yes
elif [ -e "$drop_in_dir/zz-etcd-deploy.conf" ] || [ -e "$drop_in_dir/zz-etcd-deploy.yml" ]; then print_row ours yes; fi
for file in "$drop_in_dir"/zzz-etcd-deploy-join.* "$drop_in_dir/etcd-deploy-restore.conf" "$destroyed_dir/unfinished"; do
  [ ! -e "$file" ] || print_row ours yes
done
for file in "$destroyed_dir/unfinished" "$state_dir/restore"; do [ ! -f "$file" ] || print_stdin_row note <"$file"; done
# Report an earlier, finished destroy only if the member is still stopped and has no data.
if [ -f "$destroyed_dir/member" ] && [ ! -e "$data_dir/member" ] && is_stopped; then print_stdin_row note <"$destroyed_dir/member"; fi
for directory in "$data_dir/member" ${wal_dir:+"$wal_dir"}; do
  [ ! -e "$directory" ] || print_row data "$directory"
  # Use the shell's built-in test, because test(1) of uutils reads only the mode bits, even for root.
  if [ -L "$directory" ] || mountpoint -q -- "$directory" || ! run_in_directory "${directory%/*}/" sh -c '[ -w . ]' 2>/dev/null; then print_row fixed "$directory"; fi
  for old in "$directory".removed-* "$directory".kept-* "$directory".moved-*; do [ ! -e "$old" ] || print_row aside "$old"; done
done
for newest_wal in "${wal_dir:-$data_dir/member/wal}"/*.wal; do :; done
[ ! -f "$newest_wal" ] || head -c 160 -- "$newest_wal" | print_stdin_row log
if [ ! -e "$data_dir/member" ]; then
  . facts/addresses.sh
fi
database_pages "$data_dir/member/snap/db"
