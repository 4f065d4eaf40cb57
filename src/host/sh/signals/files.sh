# Prints the health signals that need disk access: missing and inaccessible files, disk usage, and data that
# etcd would not find again after a restart or reboot. Each check ends with a `read` row, so that a hung disk is
# not mistaken for a passed check. inspect/host-signals.sh puts this code between single quotes, so the code must
# contain none.
# Arguments: PID or 0, `container` or '', data-dir, WAL directory, unit file, binary, then etcd's other files.
# Rows: `missing PATH`, `foreign|unreadable PATH UID`, `disk data|wal USAGE PATH`, `lost KIND PATH TARGET`,
# `holder PID CGROUPS`, `fleeting REASON PATH PLACE`, and `read files|disks|data|all|mounts`. The comments below
# explain them.

pid=$1 container=$2 data_dir=$3 wal_dir=$4
shift 4
print_row() { printf "%s\t%s\t%s\t%s\n" "$1" "${2-}" "${3-}" "${4-}"; }

# Sets `$resolved` to the path in the mount namespace of etcd, which differs in a sandbox or container.
resolve() {
  case $pid,$1 in 0,*) resolved=$1 ;; *,/*) resolved=/proc/$pid/root$1 ;; *) resolved=/proc/$pid/cwd/$1 ;; esac
}

# Sets `$resolved` to a path as etcd sees it, but fails if the result would be unreliable: a symlink in a
# container may resolve on the host, and NFS may deny access to root.
resolve_reliably() {
  ancestor=$1
  while [ -n "$ancestor" ]; do
    resolve "$ancestor"
    if [ -n "$container" ] && [ -L "$resolved" ]; then return 1; fi
    if [ -d "$resolved" ] && [ ! -x "$resolved" ]; then return 1; fi
    case $ancestor in */*) ancestor=${ancestor%/*} ;; *) break ;; esac
  done
  resolve "$1"
}

for file; do
  case $file in /*) [ -e "$file" ] || ! resolve_reliably "$file" || [ -e "$resolved" ] || print_row missing "$file" ;; esac
done
# Report a data directory that etcd definitely cannot write to (`foreign`), and a file that it cannot read.
# That is certain only if etcd has no capabilities and the mode grants the access only to another owner. Skip
# the owner 65534, which NFS shows for any user that it cannot map.
uid=0
while read -r key value _; do
  case $key,$value in Uid:,*) uid=$value ;; CapEff:,*[!0]*) uid=0 ;; esac
done 2>/dev/null <"/proc/$pid/status"
if [ "$uid" != 0 ] && [ -z "$container" ]; then
  # Drop the unit file and the binary from "$@", then replace the other paths with their resolved forms.
  shift 2
  count=$#
  for path in "$data_dir/member/snap" "$wal_dir" "$@"; do resolve "$path"; set -- "$@" "$resolved"; done
  shift "$count"
  stat -L -c "%u %a %n" -- "$@" | while read -r owner mode resolved; do
    case $owner in "$uid" | 65534) continue ;; esac
    path=${resolved#"/proc/$pid/root"}
    path=${path#"/proc/$pid/cwd/"}
    if [ -d "$resolved" ]; then
      case $mode in *[0145][0145]) print_row foreign "$path" "$uid" ;; esac
    else
      case $mode in *[0-3][0-3]) print_row unreadable "$path" "$uid" ;; esac
    fi
  done
fi
print_row read files

is_read_only() {
  while read -r key id; do
    [ "$key" != mnt_id: ] || break
  done 9<"$1" </proc/self/fdinfo/9
  grep -q -s -E "^$id .* ro([ ,]|\$)" /proc/self/mountinfo "/proc/$pid/mountinfo"
}
# Prints `ro` or `rw`, the block size, total and free blocks, and total and free inodes of a directory.
disk_usage() {
  resolve_reliably "$1" && [ -d "$resolved" ] || return 0
  if [ ! -w "$resolved" ] && is_read_only "$resolved"; then printf "ro "; else printf "rw "; fi
  stat -f -c "%S %b %a %c %d" -- "$resolved"
}
has_service_exited() { [ "$pid" != 0 ] && [ -z "$container" ] && [ ! -e "/proc/$pid/root" ]; }
report_disk() { # LABEL DIRECTORY
  usage=$(disk_usage "$2")
  # A full or read-only disk causes a crash loop, so etcd may have exited since its PID was read. In that
  # case, measure the path on the host instead.
  if has_service_exited; then usage=$(pid=0; disk_usage "$2"); fi
  [ -z "$usage" ] || print_row disk "$1" "$usage" "$2"
}
report_disk data "$data_dir"
report_disk wal "$wal_dir"
print_row read disks

# Prints `lost KIND PATH TARGET` for each database or WAL file (KIND) that etcd has open as TARGET, but would
# not find at PATH after a restart. Fails if the process has no database or WAL file open at all.
lost_files() {
  database=$data_dir/member/snap/db
  resolve_reliably "$database" && resolve_reliably "$wal_dir" || return 1
  # shellcheck disable=SC2010 # one process for all links
  ls -l "/proc/$pid/fd" | grep -E "/snap/db[^/]*\$|/[0-9a-f]{16}-[0-9a-f]{16}\.wal[^/]*\$" | {
    fd="" stale_database="" has_current_database=""
    while IFS= read -r line; do
      target=${line#* -> } fd=${line%% -> *}
      name=${target##*/} fd=/proc/$pid/fd/${fd##* }
      case $name in
        db.tmp* | *.broken) ;;
        db*) resolve "$database"; if [ "$fd" -ef "$resolved" ]; then has_current_database=yes; else stale_database=$target; fi ;;
        *) file=$wal_dir/${name%%.*}.wal; resolve "$file"; [ "$fd" -ef "$resolved" ] || print_row lost wal "$file" "$target" ;;
      esac
    done
    [ -n "$fd" ] || exit 1
    resolve "$database"
    if [ -d "${resolved%/db}" ]; then kind=database; else kind=snap-directory; fi
    # Report a replaced database only if etcd does not also have the current one open. After receiving a
    # snapshot, it keeps the old one open until its last reader is done.
    [ -n "$has_current_database" ] || { [ -z "$stale_database" ] && [ -e "$resolved" ]; } ||
      print_row lost "$kind" "$database" "$stale_database"
  }
}
if [ "$pid" -ne 0 ] && [ -n "$data_dir" ] && first_result=$(lost_files); then
  # Report only files that are still lost a second later. Defragmentation, a received snapshot and WAL purging
  # replace or remove an open file for a moment (etcd server/storage/backend/backend.go defrag,
  # client/pkg/fileutil/purge.go).
  [ -z "$first_result" ] || { sleep 1; lost_files | grep -x -F -e "$first_result"; }
  print_row read data
fi
# If the unit has no process, print `holder PID CGROUPS` for each etcd that has the database open.
if [ "$pid" -eq 0 ]; then
  . lib/has-open.sh
  grep -l -s -x etcd /proc/[0-9]*/comm | cut -d / -f 3 | while read -r holder; do
    has_file_open "$holder" "$data_dir/member/snap/db" && cgroups=$(tr "\n" " " <"/proc/$holder/cgroup") &&
      print_row holder "$holder" "$cgroups"
  done
fi
print_row read all

# Report data and a WAL that a reboot would lose. This comes last, so that it delays no other check.
sysroot=""
in_container=$(systemd-detect-virt --container) || in_container=""
# A disk that needs a passphrase is a choice of the administrator, and loses no data.
check_encryption() { :; }
. facts/survives-reboot.sh
for directory in "$data_dir" "$wal_dir"; do
  resolve "$directory"
  [ -d "$resolved" ] || continue
  # The mounts are those of the host, where this path may be another directory than in a container or sandbox.
  case $directory in /*) on_host=$directory ;; *) on_host=$(readlink -f -- "$resolved") ;; esac
  if [ "$on_host" -ef "$resolved" ]; then check_survives_reboot "$on_host"; else print_row fleeting unknown "$directory"; fi
done
print_row read mounts
