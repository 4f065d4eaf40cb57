# Prints what earlier runs have noted, in base64: `destroyed NOTE UNIT` for each service that was destroyed,
# `restored RECORD` for the latest restore of `$service`, and `restoring RECORD` for an unfinished one.
# `aside PATH` is data that was set aside, in plain text. `switched CLUSTER` and `users` are logins that a run
# has not proven. `turn NAME TEXT` is the marker file of an unfinished turn.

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
  # The user of etcd can give a folder any name, even one with a line break.
  case ${file#"$data/"} in *[!A-Za-z0-9/._-]*) ;; *) [ ! -d "$file" ] || say aside "$file" ;; esac
done
