# Prints the health signals that need disk access. Each part ends with a `read` row, so that a hung disk is
# not mistaken for a passed check.
# host-signals.sh puts this text between single quotes, so the code must contain none.
# Arguments: PID or 0, `container` or nothing, data directory, WAL directory, unit file, binary, then
# the files that etcd reads.

pid=$1 container=$2 data=$3 wal=$4
shift 4
row() { printf "%s\t%s\t%s\t%s\n" "$1" "${2-}" "${3-}" "${4-}"; }

# Sets `$seen` to the path in the mount namespace of etcd, which differs in a sandbox or container.
see() {
  case $pid,$1 in 0,*) seen=$1 ;; *,/*) seen=/proc/$pid/root$1 ;; *) seen=/proc/$pid/cwd/$1 ;; esac
}

# Sets `$seen` to a path as etcd sees it, but fails if the result would be unreliable: a symlink in a
# container may resolve on the host, and NFS may deny access to root.
reach() {
  part=$1
  while [ -n "$part" ]; do
    see "$part"
    if [ -n "$container" ] && [ -L "$seen" ]; then return 1; fi
    if [ -d "$seen" ] && [ ! -x "$seen" ]; then return 1; fi
    case $part in */*) part=${part%/*} ;; *) break ;; esac
  done
  see "$1"
}

for file; do
  case $file in /*) [ -e "$file" ] || ! reach "$file" || [ -e "$seen" ] || row missing "$file" ;; esac
done
# Report a data directory that etcd definitely cannot write to, and a file that it cannot read: etcd has no
# capabilities, and only another user has that permission. Skip the owner 65534, which NFS shows for any user
# that it cannot map.
uid=0
while read -r key value _; do
  case $key,$value in Uid:,*) uid=$value ;; CapEff:,*[!0]*) uid=0 ;; esac
done 2>/dev/null <"/proc/$pid/status"
if [ "$uid" != 0 ] && [ -z "$container" ]; then
  shift 2
  count=$#
  for path in "$data/member/snap" "$wal" "$@"; do see "$path"; set -- "$@" "$seen"; done
  shift "$count"
  stat -L -c "%u %a %n" -- "$@" | while read -r owner mode seen; do
    case $owner in "$uid" | 65534) continue ;; esac
    path=${seen#"/proc/$pid/root"}
    path=${path#"/proc/$pid/cwd/"}
    if [ -d "$seen" ]; then
      case $mode in *[0145][0145]) row foreign "$path" "$uid" ;; esac
    else
      case $mode in *[0-3][0-3]) row unreadable "$path" "$uid" ;; esac
    fi
  done
fi
row read files

is_read_only() {
  while read -r key id; do
    [ "$key" != mnt_id: ] || break
  done 9<"$1" </proc/self/fdinfo/9
  grep -q -s -E "^$id .* ro([ ,]|\$)" /proc/self/mountinfo "/proc/$pid/mountinfo"
}
disk() {
  figures=""
  if reach "$2" && [ -d "$seen" ]; then
    if [ ! -w "$seen" ] && is_read_only "$seen"; then mode=ro; else mode=rw; fi
    figures="$mode $(stat -f -c "%S %b %a %c %d" -- "$seen")"
  fi
  # A full or read-only disk causes a crash loop, so etcd may have exited since its PID was read.
  if [ "$pid" != 0 ] && [ -z "$container" ] && [ ! -e "/proc/$pid/root" ]; then
    pid=0
    disk "$@"
  elif [ -n "$figures" ]; then
    row disk "$1" "$figures" "$2"
  fi
}
disk data "$data"
disk wal "$wal"
row read disks

# Prints `lost KIND PATH TARGET` for each database or WAL file (KIND) that etcd has open as TARGET, but would not
# find at PATH after a restart. Fails if the process has no database or WAL file open at all.
lost_files() {
  database=$data/member/snap/db
  reach "$database" && reach "$wal" || return 1
  # shellcheck disable=SC2010 # one process for all links
  ls -l "/proc/$pid/fd" | grep -E "/snap/db[^/]*\$|/[0-9a-f]{16}-[0-9a-f]{16}\.wal[^/]*\$" | {
    fd="" stale="" current=""
    while IFS= read -r line; do
      target=${line#* -> } fd=${line%% -> *}
      name=${target##*/} fd=/proc/$pid/fd/${fd##* }
      case $name in
        db.tmp* | *.broken) ;;
        db*) see "$database"; if [ "$fd" -ef "$seen" ]; then current=yes; else stale=$target; fi ;;
        *) file=$wal/${name%%.*}.wal; see "$file"; [ "$fd" -ef "$seen" ] || row lost wal "$file" "$target" ;;
      esac
    done
    [ -n "$fd" ] || exit 1
    see "$database"
    if [ -d "${seen%/db}" ]; then kind=database; else kind=snap-directory; fi
    # Report a replaced database only if etcd does not also have the current one open. After receiving a
    # snapshot, it keeps the old one open until its last reader is done.
    [ -n "$current" ] || { [ -z "$stale" ] && [ -e "$seen" ]; } || row lost "$kind" "$database" "$stale"
  }
}
if [ "$pid" -ne 0 ] && [ -n "$data" ] && first=$(lost_files); then
  # Report only files that are still lost a second later. Defragmentation, a received snapshot and WAL purging
  # replace or remove an open file for a moment (etcd server/storage/backend/backend.go defrag,
  # client/pkg/fileutil/purge.go).
  [ -z "$first" ] || { sleep 1; lost_files | grep -x -F -e "$first"; }
  row read data
fi
row read all
