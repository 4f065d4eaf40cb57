# Prints the member's files and directories. Part of inspect/facts.sh, which sets the paths. The rows are:
# - `stat MODE OWNER TYPE PATH CTIME SIZE MTIME BIRTH-TIME` for each file and directory that exists
# - `text LABEL BASE64`: the unit, the CA, the certificate, or the marker file of an unfinished bootstrap
# - `kubernetes PATH`: a certificate of Kubernetes in ca-dir
# - `abandoned`: an earlier run left temporary files. `downgrade`: the marker file of a version downgrade
#   exists.
# - `unconfirmed`: a change can still be rolled back. `moving`: that change moves the data.
# - `folder PATH`: an existing directory of etcd's data or WAL
# - `dir LABEL WRITABLE EMPTY` and `mount LABEL MOUNT-ID` for each configured directory
# - `mount PATH MOUNT-ID` for the data and the WAL that the unit names, if they are in other directories
# - `entry LABEL NAME`: up to five names in data-dir and in wal-dir
# - `unmounted MOUNT-POINT`, `unmounted-snapshots MOUNT-POINT`: /etc/fstab has a disk for the data or for the
#   snapshots that is not mounted
# - `data`: a WAL exists. `log BASE64`: the start of that WAL.
# - `snap NAME`, `raft BASE64`: the file name and the content of the newest raft snapshot

# `report_file_content LABEL PATH` prints at most 256 KiB of a file in base64. No valid file is larger.
report_file_content() {
  [ -f "$2" ] || return 0
  # Take SIZE from the file's row in `$stats`, where it is the second field after the path.
  size=${stats#*"$tab$2$tab"} size=${size#*"$tab"} size=${size%%"$tab"*}
  printf 'text\t%s\t' "$1"
  # A file within the size limit is encoded directly, which saves a process.
  if [ "$size" -le 262144 ] 2>/dev/null; then base64 -w0 -- "$2"; echo; else print_base64 262144 "$2"; fi
}

stats=$(
  stat -L --printf='stat\t%a\t%U\t%F\t%n\t%.9Z\t%s\t%.9Y\t%W\n' -- "$unit" "$ca_dir/ca.pem" "$ca_dir/etcd.pem" "$ca_dir/etcd-key.pem" "$bootstrap_marker" \
    "$data_dir" "$wal_dir" "$bin_dir" "$ca_dir" "$unit_dir" "$temp_dir" "$state_dir" "$snapshot_dir" \
    "$data_dir/member/snap/db" 2>/dev/null
)
printf '%s\n' "$stats"
report_file_content unit "$unit"
report_file_content ca "$ca_dir/ca.pem"
report_file_content certificate "$ca_dir/etcd.pem"
report_file_content marker "$bootstrap_marker"
# The first two are kubeasz's names. Other installers and guides use the others in the same directory.
for name in kubernetes.pem kubelet.pem apiserver.pem kube-apiserver.pem kube-proxy.pem kubelet.crt; do
  [ ! -f "$ca_dir/$name" ] || print_row kubernetes "$ca_dir/$name"
done
[ ! -d "${bootstrap_marker%/*}/previous" ] || print_row unconfirmed yes
. lib/temporary.sh
report_leftover() { print_row abandoned yes; }
each_temporary_path report_leftover
[ ! -d "$state_dir/previous" ] || { [ ! -f "$state_dir/next/moves" ] && [ ! -f "$state_dir/previous/moves" ]; } || print_row moving yes
for path in "$data_dir/member" "$data_dir/member/wal" ${wal_dir:+"$wal_dir" "$wal_dir/wal"}; do [ ! -e "$path" ] || print_row folder "$path"; done
[ ! -f "$state_dir/downgrade" ] || print_row downgrade yes
# Print the marker files and old data that earlier destroys, restores and other operations have left.
. facts/history.sh

# Describe each directory, and collect it or its nearest existing parent (`$nearest_dir`, which
# find_nearest_dir sets) in "$@". facts/storage.sh prints their free space and mounts.
set --
for label in data wal bin ca unit temp state snapshot; do
  case $label in
    data) path=$data_dir ;; wal) path=$wal_dir ;; bin) path=$bin_dir ;; ca) path=$ca_dir ;; unit) path=$unit_dir ;; temp) path=$temp_dir ;;
    state) path=$state_dir ;; snapshot) path=$snapshot_dir ;;
  esac
  [ -n "$path" ] || continue
  find_nearest_dir "$path"
  writable=no empty=yes entry_count=0
  [ ! -w "$nearest_dir" ] || writable=yes
  for entry in "$path"/* "$path"/.[!.]* "$path"/..?*; do
    { [ -e "$entry" ] || [ -L "$entry" ]; } || continue
    # Ignore lost+found, and the temporary files and old data that etcd-deploy left.
    case ${entry##*/} in lost+found | *.removed-* | *.moved-* | *.kept-* | *.etcd-deploy-restore | .etcd-deploy-sync) continue ;; esac
    empty=no entry_count=$((entry_count + 1))
    case $label in data | wal) ;; *) break ;; esac
    # Print only names with safe characters: the service user could choose one that injects an output row.
    case ${entry##*/} in *[!A-Za-z0-9._+-]*) ;; *) print_row entry "$label" "${entry##*/}" ;; esac
    [ $entry_count -lt 5 ] || break
  done
  print_row dir "$label" "$writable" "$empty"
  report_mount_id "$label" 9<"$nearest_dir"
  set -- "$@" "$nearest_dir"
done
# A move of the data is a copy only if it leaves its mount.
[ ! -f "$unit" ] || while read -r flag _; do
  case $flag in
    "--data-dir=$data_dir" | "--wal-dir=$wal_dir/wal") continue ;;
    --data-dir=/*) path=${flag#*=}/member ;; --wal-dir=/*) path=${flag#*=} ;; *) continue ;;
  esac
  # shellcheck disable=SC2094 # the first path is only a label
  [ ! -d "$path" ] || report_mount_id "$path" 9<"$path"
done <"$unit"
. facts/storage.sh
. lib/unmounted.sh
print_unmounted "unmounted$tab" "$data_dir" "$wal_dir"
print_unmounted "unmounted-snapshots$tab" "$snapshot_dir"

# etcd-deploy keeps the WAL in a subdirectory of wal-dir. Other tools may use wal-dir itself.
set -- "$data_dir"/member/wal/*.wal
[ -z "$wal_dir" ] || set -- "$wal_dir"/wal/*.wal "$wal_dir"/*.wal "$@"
oldest_wal=
for file; do
  [ -e "$file" ] || continue
  oldest_wal=$file
  print_row data yes
  # Print the start of the WAL, which has the member ID and the cluster ID.
  printf 'log\t'
  print_base64 160 "$file"
  break
done
# Print `deleted PATH` if the database or the WAL has been deleted. This include reads `$oldest_wal`.
. facts/deleted.sh
# Raft snapshots are named TERM-INDEX.snap with fixed widths, so the newest sorts last.
for file in "$data_dir"/member/snap/*-*.snap; do newest=${file##*/}; done
print_row snap "$newest"
print_raft_snapshot "$data_dir"
