# Prints the marker files of earlier runs, in base64:
# - `destroyed NOTE UNIT`: a service that was destroyed
# - `restored RECORD`, `restoring RECORD`: the latest and the unfinished restore of `$service`
# - `aside PATH`: old data that was renamed, in plain text
# - `switched CLUSTER`, `users`: authentication changes whose logins are not verified yet
# - `turn NAME TEXT`: a member's unfinished step of a rolling operation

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
