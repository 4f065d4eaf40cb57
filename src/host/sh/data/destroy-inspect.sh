# Prints the state of a member's service and directories, as rows with a name and a base64 value. Rows without
# a name are database pages. Read-only. Arguments: state directory, unit directory, service, data-dir, WAL
# directory or ''.

. lib/destroy.sh
. lib/database-pages.sh
. lib/dependents.sh
row() { printf '%s\t%s\n' "$1" "$(head -c 65536 | base64 -w0)"; }
say() { printf %s "$2" | row "$1"; }

unit=$units/$service.service
[ -f "$unit" ] || unit=$(property "$service" FragmentPath)
if [ -f "$unit" ]; then say unit "$unit" && row unit-text <"$unit"; fi
is_stopped || say active yes
[ ! -f "$state/previous/moves" ] || say moving yes
dependents "$service" | while IFS= read -r name; do say dependent "$name"; done
case $(property "$service" UnitFileState) in enabled*) say enabled yes ;; esac
[ ! -f "$fence" ] || say fenced yes
for name in WantedBy UpheldBy; do property "$service" $name | row wanted; done
for name in $state_files; do [ ! -e "$state/$name" ] || say ours yes; done
if keeps_drop_in; then say keeps-drop-in yes; elif [ -e "$drops/zz-etcd-deploy.conf" ] || [ -e "$drops/zz-etcd-deploy.yml" ]; then say ours yes; fi
for file in "$drops"/zzz-etcd-deploy-join.* "$drops/etcd-deploy-restore.conf" "$notes/unfinished"; do
  [ ! -e "$file" ] || say ours yes
done
for file in "$notes/unfinished" "$state/restore"; do [ ! -f "$file" ] || row note <"$file"; done
# Report an earlier, finished destroy only if the member is still stopped and has no data.
if [ -f "$notes/member" ] && [ ! -e "$data/member" ] && is_stopped; then row note <"$notes/member"; fi
for folder in "$data/member" ${log:+"$log"}; do
  [ ! -e "$folder" ] || say data "$folder"
  # Use the shell's built-in test, because test(1) of uutils reads only the mode bits, even for root.
  if [ -L "$folder" ] || mountpoint -q -- "$folder" || ! inside "${folder%/*}/" sh -c '[ -w . ]' 2>/dev/null; then say fixed "$folder"; fi
  for old in "$folder".removed-* "$folder".kept-* "$folder".moved-*; do [ ! -e "$old" ] || say aside "$old"; done
done
for file in "${log:-$data/member/wal}"/*.wal; do :; done
[ ! -f "$file" ] || head -c 160 -- "$file" | row log
if [ ! -e "$data/member" ]; then
  . facts/addresses.sh
fi
database_pages "$data/member/snap/db"
