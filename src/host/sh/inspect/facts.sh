# Gathers all facts about a member's host. Read-only. Prints rows `KEY<TAB>VALUE...`, with file contents in
# base64, and `end` last. The files in facts/ describe their own rows, and use the variables set here, such as
# `$mount_ids`, in which they collect the mounts of the directories.
# Arguments: service, bin-dir, ca-dir, data-dir, wal-dir or '', service user, ports ('2379 2380'), the path of
# the bootstrap marker file, unit directory, temporary directory, snapshot-dir or '', then etcdctl commands
# (each a timeout, an argument count and the arguments).
# This file prints `clock NANOSECONDS` at the start and the end, `exposed|nested LABEL PERMISSIONS DIRECTORY`,
# `init PROGRAM`, `machine ARCHITECTURE`, `show NAME=VALUE` for the service, and `etcdctl STATUS STDOUT
# STDERR`.

service=$1 bin_dir=$2 ca_dir=$3 data_dir=$4 wal_dir=$5 user=$6 ports=$7 bootstrap_marker=$8 unit_dir=$9 temp_dir=${10} snapshot_dir=${11-}
state_dir=${bootstrap_marker%/*} mount_ids=
unit=$unit_dir/$service.service
tab='	' newline='
'
print_row() { printf '%s\t%s\t%s\t%s\n' "$1" "${2-}" "${3-}" "${4-}"; }
. lib/raft-snapshot.sh

print_row clock "$(date +%s%N)"
. lib/each-line.sh
. lib/path-checks.sh
. lib/show-service.sh
. lib/dependents.sh

# `report_if_unsafe LABEL PATH` prints `exposed` if a user other than root can write to a directory on the
# path, or `nested` if that directory is etcd's own data-dir or wal-dir. For `data` and `wal`, only the
# parents are checked. The `enter_private` functions stop inside such a directory, return 29, and set
# `$unsafe_dir` and `$unsafe_permissions`.
report_if_unsafe() {
  case $2 in '') return 0 ;; esac
  case $1 in data | wal) enter_private_parent "$2" ;; *) enter_private "$2" ;; esac
  [ $? -eq 29 ] || return 0
  key=exposed
  { [ ! . -ef "$data_dir" ] && [ ! . -ef "$wal_dir" ]; } || key=nested
  print_row $key "$1" "$unsafe_permissions" "$unsafe_dir"
}
cache_private_dirs "$bin_dir" "$ca_dir" "$data_dir" "$wal_dir" "$unit_dir" "$state_dir" "$snapshot_dir"
report_if_unsafe bin "$bin_dir"
report_if_unsafe ca "$ca_dir"
report_if_unsafe data "$data_dir"
report_if_unsafe wal "$wal_dir"
report_if_unsafe unit "$unit_dir"
report_if_unsafe state "$state_dir"
report_if_unsafe snapshot "$snapshot_dir"
cd /

. facts/binaries.sh
read -r init </proc/1/comm && print_row init "$init"
print_row machine "$(uname -m)"
. facts/account.sh
. facts/mount-of.sh
. facts/prerequisites.sh

# Slow commands run in parallel. Their output is collected separately, because long lines could interleave. It
# has `binary` rows, `offer` rows (prerequisites), and the service's properties as NAME=VALUE. The added
# properties are `Noted` (a dependent unit that a run has stopped), `Down` (one that failed to start again)
# and `HealthBaseline` (the file with the member's health before a restart).
service_facts=$(
  for tool in $unrecorded_binaries; do report_unrecorded_binary "$tool" & done
  report_prerequisites 2>/dev/null &
  all_dependents "$service" 2>/dev/null &
  recorded_dependents "$service" 2>/dev/null | while IFS= read -r line; do printf 'Noted=%s\n' "$line"; done
  failed_dependents "$service" 2>/dev/null | while read -r line _; do printf 'Down=%s\n' "$line"; done
  [ ! -s "$state_dir/health-before" ] || printf 'HealthBaseline=%s\n' "$state_dir/health-before"
  # If the host does not run systemd, report the service as not found. If systemd runs but `systemctl show`
  # fails, print no LoadState row: the code that parses this output treats the missing row as an error.
  show_service "$service" || [ -d /run/systemd/system ] || echo LoadState=not-found
  wait
)
pid=0
print_service_fact() {
  case $1 in binary* | offer*) printf '%s\n' "$1" ;; *) print_row show "$1" ;; esac
  case $1 in MainPID=*) pid=${1#MainPID=} ;; esac
}
each_line "$service_facts" print_service_fact

report_member() {
. facts/foreign-entries.sh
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

# Run the etcdctl commands here to save a round trip, in parallel with the other facts, but only if etcd runs.
. lib/etcdctl-batch.sh
case $service_facts$newline in *"ActiveState=active$newline"*) ;; *) set -- ;; esac
if [ $# -le 11 ]; then report_member; else
  shift 11
  run_all_etcdctl "$@" | { report_member </dev/null; cat; } || exit
fi

print_row clock "$(date +%s%N)"
print_row end
