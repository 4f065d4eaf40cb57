# Reads all facts of a host, and writes nothing. Prints lines `KEY<TAB>VALUE...`, with file contents in
# base64, and `end` last.
# Arguments: service, bin-dir, ca-dir, data-dir, wal-dir or '', service user, ports ('2379 2380'), marker,
# unit folder, temporary folder, snapshot-dir or '', then etcdctl commands (lib/ask-etcdctl.sh).

service=$1 bin=$2 ca=$3 data=$4 wal=$5 user=$6 ports=$7 marker=$8 units=$9 temp=${10} snapshot=${11-}
state=${marker%/*} mounts=
unit=$units/$service.service
tab='	' end='
'
say() { printf '%s\t%s\t%s\t%s\n' "$1" "${2-}" "${3-}" "${4-}"; }
. lib/raft-snapshot.sh
# `text LABEL PATH` prints a file in base64, at most 256 KiB: no valid file of these kinds is larger.
text() {
  [ -f "$2" ] || return 0
  size=${stats#*"$tab$2$tab"} size=${size#*"$tab"} size=${size%%"$end"*}
  printf 'text\t%s\t' "$1"
  # The usual case needs only one process.
  if [ "$size" -le 262144 ] 2>/dev/null; then base64 -w0 -- "$2"; echo; else coded 262144 "$2"; fi
}

say clock "$(date +%s%N)"
. lib/private-way.sh
. lib/show-service.sh

# `report_exposed LABEL PATH` prints a row if a user other than root can write on the path. etcd owns its data
# directories, so only their parents are checked.
report_exposed() {
  case $2 in '') return 0 ;; esac
  case $1 in data | wal) approach "$2" ;; *) enter "$2" ;; esac
  [ $? -eq 29 ] || return 0
  key=exposed
  { [ ! . -ef "$data" ] && [ ! . -ef "$wal" ]; } || key=nested
  say $key "$1" "$openness" "$exposed"
}
ahead "$bin" "$ca" "$data" "$wal" "$units" "$state" "$snapshot"
report_exposed bin "$bin"
report_exposed ca "$ca"
report_exposed data "$data"
report_exposed wal "$wal"
report_exposed unit "$units"
report_exposed state "$state"
report_exposed snapshot "$snapshot"
cd /

. facts/binaries.sh
read -r init </proc/1/comm && say init "$init"
say machine "$(uname -m)"
. facts/account.sh
. facts/mount-of.sh

# Slow commands run in parallel. Their output is collected separately, because only short lines never mix.
slow=$(
  for of in $unknown; do binary "$of" & done
  show_service "$service" 2>/dev/null
  wait
)
pid=0
while IFS= read -r line; do
  case $line in binary*) printf '%s\n' "$line" ;; *) say show "$line" ;; esac
  case $line in MainPID=*) pid=${line#MainPID=} ;; esac
done <<EOF
$slow
EOF

# etcdctl runs here to save a round trip.
[ $# -le 11 ] || case $slow$end in *"ActiveState=active$end"*)
shift 11
. lib/ask-etcdctl.sh
ask_all "$@"
;; esac

name=
[ "$pid" -eq 0 ] || read -r name 2>/dev/null <"/proc/$pid/comm" || :
# The process is still systemd, named (etcd), until it executes etcd.
case $name in '('*) name= ;; esac
if [ -n "$name" ] && [ -e "/proc/$pid/exe" ]; then
  printf 'process\t%s\t' "$pid"
  coded 131072 "/proc/$pid/cmdline"
  if [ "/proc/$pid/exe" -ef "$bin/etcd" ]; then say exe same; else
    sum=$(sha256sum <"/proc/$pid/exe")
    say exe "${sum%% *}"
  fi
. lib/born.sh
fi

stats=$(
  stat -L --printf='stat\t%a\t%U\t%F\t%n\t%Z\t%s\n' -- "$unit" "$ca/ca.pem" "$ca/etcd.pem" "$ca/etcd-key.pem" "$marker" \
    "$data" "$wal" "$bin" "$ca" "$units" "$temp" "$state" "$snapshot" 2>/dev/null
)
printf '%s\n' "$stats"
text unit "$unit"
text ca "$ca/ca.pem"
text certificate "$ca/etcd.pem"
text marker "$marker"
[ ! -d "${marker%/*}/previous" ] || say unconfirmed yes
[ ! -f "$state/downgrade" ] || say downgrade yes
[ ! -f "$state/restore" ] || say restoring yes

set --
for label in data wal bin ca unit temp state snapshot; do
  case $label in
    data) path=$data ;; wal) path=$wal ;; bin) path=$bin ;; ca) path=$ca ;; unit) path=$units ;; temp) path=$temp ;;
    state) path=$state ;; snapshot) path=$snapshot ;;
  esac
  [ -n "$path" ] || continue
  near=$path
  while [ ! -d "$near" ]; do near=${near%/*}; [ -n "$near" ] || near=/; done
  writable=no empty=yes
  [ ! -w "$near" ] || writable=yes
  for entry in "$path"/* "$path"/.[!.]* "$path"/..?*; do
    { [ -e "$entry" ] || [ -L "$entry" ]; } || continue
    # These entries do not count: the file system's own, and those that this action left or set aside.
    case ${entry##*/} in lost+found | *.removed-* | *.moved-* | *.kept-* | *.etcd-deploy-restore | .etcd-deploy-sync) continue ;; esac
    empty=no
    break
  done
  say dir "$label" "$writable" "$empty"
  mount_of "$label" 9<"$near"
  set -- "$@" "$near"
done
. facts/storage.sh
. facts/unmounted.sh

# Our members use a folder inside wal-dir. One set up by others may have its WAL in wal-dir itself.
set -- "$data"/member/wal/*.wal
[ -z "$wal" ] || set -- "$wal"/wal/*.wal "$wal"/*.wal "$@"
for file; do
  [ -e "$file" ] || continue
  say data yes
  # The head of the WAL has the member ID and the cluster ID.
  printf 'log\t'
  coded 160 "$file"
  break
done
# The names are TERM-INDEX.snap with fixed widths, so the newest sorts last.
for file in "$data"/member/snap/*-*.snap; do newest=${file##*/}; done
say snap "$newest"
raft_snapshot "$data"

. lib/as-user.sh
. facts/at-rest.sh
. facts/listeners.sh

{
. facts/etcds.sh
} 2>/dev/null

{
. facts/environment.sh
} 2>/dev/null

say clock "$(date +%s%N)"
say end
