# Reads all facts of a host. Read-only. Prints lines `KEY<TAB>VALUE...`, with file contents in
# base64, and `end` last.
# Arguments: service, bin-dir, ca-dir, data-dir, wal-dir or '', service user, ports ('2379 2380'), the path of
# the bootstrap marker file, unit directory, temporary directory, snapshot-dir or '', then etcdctl commands
# (each a timeout, an argument count and the arguments).

service=$1 bin=$2 ca=$3 data=$4 wal=$5 user=$6 ports=$7 marker=$8 units=$9 temp=${10} snapshot=${11-}
state=${marker%/*} mounts=
unit=$units/$service.service
tab='	' end='
'
say() { printf '%s\t%s\t%s\t%s\n' "$1" "${2-}" "${3-}" "${4-}"; }
. lib/raft-snapshot.sh

say clock "$(date +%s%N)"
. lib/each-line.sh
. lib/path-checks.sh
. lib/show-service.sh
. lib/dependents.sh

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
. facts/prerequisites.sh

# Slow commands run in parallel. Their output is collected separately, because long lines could interleave.
slow=$(
  for of in $unknown; do binary "$of" & done
  offers 2>/dev/null &
  all_dependents "$service" 2>/dev/null &
  noted_dependents "$service" 2>/dev/null | while IFS= read -r line; do printf 'Noted=%s\n' "$line"; done
  down_dependents "$service" 2>/dev/null | while read -r line _; do printf 'Down=%s\n' "$line"; done
  [ ! -s "$state/health-before" ] || printf 'HealthBaseline=%s\n' "$state/health-before"
  # If the host does not run systemd, report the service as not found. If systemd runs but `systemctl show`
  # fails, print no LoadState row: the code that parses this output treats the missing row as an error.
  show_service "$service" || [ -d /run/systemd/system ] || echo LoadState=not-found
  wait
)
pid=0
slow_row() {
  case $1 in binary* | offer*) printf '%s\n' "$1" ;; *) say show "$1" ;; esac
  case $1 in MainPID=*) pid=${1#MainPID=} ;; esac
}
each_line "$slow" slow_row

read_member() {
. facts/process.sh
. facts/files.sh
. lib/as-user.sh
. facts/addresses.sh
. facts/data-access.sh
. facts/listeners.sh
{
. facts/etcds.sh
. facts/environment.sh
} 2>/dev/null
}

# etcdctl runs here to save a round trip. It takes as long as the other facts, so it runs in parallel.
. lib/etcdctl-batch.sh
case $slow$end in *"ActiveState=active$end"*) ;; *) set -- ;; esac
if [ $# -le 11 ]; then read_member; else
  shift 11
  ask_all "$@" | { read_member </dev/null; cat; } || exit
fi

say clock "$(date +%s%N)"
say end
