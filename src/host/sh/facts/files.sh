# Prints the member's files, its directories with their file systems, and the member ID and cluster ID in its
# data.

# `text LABEL PATH` prints a file in base64, at most 256 KiB: no valid file of these kinds is larger.
text() {
  [ -f "$2" ] || return 0
  size=${stats#*"$tab$2$tab"} size=${size#*"$tab"} size=${size%%"$tab"*}
  printf 'text\t%s\t' "$1"
  # A file within the size limit is encoded directly, which saves a process.
  if [ "$size" -le 262144 ] 2>/dev/null; then base64 -w0 -- "$2"; echo; else coded 262144 "$2"; fi
}

stats=$(
  stat -L --printf='stat\t%a\t%U\t%F\t%n\t%Z\t%s\t%Y\t%W\n' -- "$unit" "$ca/ca.pem" "$ca/etcd.pem" "$ca/etcd-key.pem" "$marker" \
    "$data" "$wal" "$bin" "$ca" "$units" "$temp" "$state" "$snapshot" 2>/dev/null
)
printf '%s\n' "$stats"
text unit "$unit"
text ca "$ca/ca.pem"
text certificate "$ca/etcd.pem"
text marker "$marker"
for path in "$ca/kubernetes.pem" "$ca/kubelet.pem"; do [ ! -f "$path" ] || say kubernetes "$path"; done
[ ! -d "${marker%/*}/previous" ] || say unconfirmed yes
. lib/temporary.sh
abandoned() { say abandoned yes; }
each_temporary abandoned
[ ! -d "$state/previous" ] || { [ ! -f "$state/next/moves" ] && [ ! -f "$state/previous/moves" ]; } || say moving yes
for path in "$data/member" "$data/member/wal" ${wal:+"$wal" "$wal/wal"}; do [ ! -e "$path" ] || say folder "$path"; done
[ ! -f "$state/downgrade" ] || say downgrade yes
. facts/history.sh

set --
for label in data wal bin ca unit temp state snapshot; do
  case $label in
    data) path=$data ;; wal) path=$wal ;; bin) path=$bin ;; ca) path=$ca ;; unit) path=$units ;; temp) path=$temp ;;
    state) path=$state ;; snapshot) path=$snapshot ;;
  esac
  [ -n "$path" ] || continue
  nearest "$path"
  writable=no empty=yes named=0
  [ ! -w "$near" ] || writable=yes
  for entry in "$path"/* "$path"/.[!.]* "$path"/..?*; do
    { [ -e "$entry" ] || [ -L "$entry" ]; } || continue
    # When testing whether a directory is empty, ignore lost+found, and the temporary files and old data that
    # this action left.
    case ${entry##*/} in lost+found | *.removed-* | *.moved-* | *.kept-* | *.etcd-deploy-restore | .etcd-deploy-sync) continue ;; esac
    empty=no named=$((named + 1))
    case $label in data | wal) ;; *) break ;; esac
    # Print only file names with safe characters: the service user could choose one that injects an output
    # row.
    case ${entry##*/} in *[!A-Za-z0-9._+-]*) ;; *) say entry "$label" "${entry##*/}" ;; esac
    [ $named -lt 5 ] || break
  done
  say dir "$label" "$writable" "$empty"
  mount_of "$label" 9<"$near"
  set -- "$@" "$near"
done
. facts/storage.sh
. lib/unmounted.sh
unmounted "unmounted$tab" "$data" "$wal"
unmounted "unmounted-snapshots$tab" "$snapshot"

# Members that we create keep the WAL in a subdirectory of wal-dir. Adopted members may use wal-dir itself.
set -- "$data"/member/wal/*.wal
[ -z "$wal" ] || set -- "$wal"/wal/*.wal "$wal"/*.wal "$@"
first_log=
for file; do
  [ -e "$file" ] || continue
  first_log=$file
  say data yes
  # Print the start of the WAL, which has the member ID and the cluster ID.
  printf 'log\t'
  coded 160 "$file"
  break
done
. facts/deleted.sh
# Raft snapshots are named TERM-INDEX.snap with fixed widths, so the newest sorts last.
for file in "$data"/member/snap/*-*.snap; do newest=${file##*/}; done
say snap "$newest"
raft_snapshot "$data"
