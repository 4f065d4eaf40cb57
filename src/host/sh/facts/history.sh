# Prints what earlier runs of this action have left on the host about their operations. Each row begins with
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

noted() { [ ! -f "$1" ] || head -c 65536 -- "$1" | base64 -w0; }
for file in "${state%/*}"/*/destroyed/member; do
  [ -f "$file" ] || continue
  former=${file%/destroyed/member}
  say destroyed "$(noted "$file")" "$(noted "$former/destroyed/${former##*/}.service")"
done
[ ! -f "$state/restored" ] || say restored "$(noted "$state/restored")"
[ ! -f "$state/restore" ] || say restoring "$(noted "$state/restore")"
[ ! -f "$state/authentication/cluster" ] || say switched "$(noted "$state/authentication/cluster")"
[ ! -f "$state/users" ] || say users yes
for file in "$state"/turn "$state"/turn-*; do [ ! -f "$file" ] || say turn "${file##*/}" "$(noted "$file")"; done
[ ! -e "$data/.etcd-deploy-restore" ] || say newdata yes
for file in "$data"/member.*Z ${wal:+"$wal".*Z "$wal"/wal.*Z}; do
  # Skip names with unusual characters: the service user could put a line break in one to inject an output
  # row.
  case ${file#"$data/"} in *[!A-Za-z0-9/._-]*) ;; *) [ ! -d "$file" ] || say aside "$file" ;; esac
done
