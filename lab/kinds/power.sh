# Debian 12 on disks that lose unsynced writes when the power is cut. Hosts 1, 2 and 3 have ext4, XFS and btrfs, and so on in turn.
#
# Each disk is an image on a loop device. The file system's unsynced data is in the machine's page cache and not yet in the image,
# so a copy of the image is what a power loss would leave. The images are on an XFS in memory, where a copy is an atomic reflink.
# Disk 0 holds the upper layer of the host's overlay. `lab disk` adds more, whose mount points are listed in `disk-paths`.

FILE_SYSTEMS=(btrfs ext4 xfs)
POOL=$LAB_DIR/disk-pool

file_system_of() { echo "${FILE_SYSTEMS[$1 % 3]}"; }

kind_tools() {
  local type
  packages_need mkfs.ext4 e2fsprogs
  packages_need mkfs.xfs xfsprogs
  packages_need mkfs.btrfs btrfs-progs
  [ -e /dev/loop-control ] || die "hosts of the kind $KIND need loop devices"
  for type in "${FILE_SYSTEMS[@]}"; do
    grep -qw "$type" /proc/filesystems || modprobe "$type" || die "hosts of the kind $KIND need a kernel with $type"
  done
}

pool_ensure() {
  local memory=$LAB_DIR/disk-memory
  ! mountpoint -q "$POOL" || return 0
  mkdir -p "$memory" "$POOL"
  mount -t tmpfs "edl$INDEX" "$memory"
  truncate -s 16G "$memory/pool.img"
  mkfs.xfs -q -m reflink=1 "$memory/pool.img"
  mount -o loop,discard "$memory/pool.img" "$POOL"
}

disk_numbers() { seq 0 "$(wc -l <"$(host_dir "$1")/disk-paths")"; }

# disk_make HOST DISK SIZE: creates the image of the host's disk number DISK, formats it with the host's file
# system type, and mounts it.
disk_make() {
  local image=$POOL/host-$1/$2.img
  truncate -s "$3" "$image"
  case $(file_system_of "$1") in
    ext4) mkfs.ext4 -q -m 0 -E lazy_itable_init=0,lazy_journal_init=0 "$image" ;;
    xfs) mkfs.xfs -q "$image" ;;
    # `-m single` starts with too little room for metadata to recover from a full disk. With `--mixed`, the
    # kernel sometimes fails to replay its log after a power loss.
    btrfs) mkfs.btrfs -q -m dup "$image" ;;
  esac >/dev/null
  disk_mount "$1" "$2"
}

# disk_mount HOST DISK: mounts a disk image on the machine that runs the lab. ext4 and btrfs are set to commit
# only every 300 seconds, because a periodic commit would save data that the code under test forgot to sync.
# XFS has no such mount option.
disk_mount() {
  local at options=commit=300
  at=$(host_dir "$1")/disks/$2
  [ "$(file_system_of "$1")" != xfs ] || options=nouuid
  mkdir -p "$at"
  mount -t "$(file_system_of "$1")" -o "loop,discard,$options" "$POOL/host-$1/$2.img" "$at"
}

# share HOST DIRECTORY PATH: mounts a directory of this machine in the host at each boot.
share() {
  local path
  path=$(host_dir "$1")/root$3
  mkdir -p "$2" "$path"
  mount --bind "$2" "$path"
  mount --make-private "$path"
  mount --make-shared "$path"
}

# disks_attach HOST: mounts the host's root file system, its shared directory and its extra disks. Only the
# `data` subdirectory of an extra disk is mounted in the host, so that the host does not see the files that
# the lab keeps on that disk: the control file of disks_copy and the filler file of fault_fill.
disks_attach() {
  local dir path number=0
  dir=$(host_dir "$1")
  host_overlay "$1"
  share "$1" "$dir/shared" /var/lib/lab-shared
  while IFS= read -r path; do share "$1" "$dir/disks/$((++number))/data" "$path"; done <"$dir/disk-paths"
}

# Hosts that were booted later have copies of these mounts. Removing a mount point also removes the copies.
disks_detach() {
  local dir at device
  dir=$(host_dir "$1")
  if mountpoint -q "$dir/root"; then
    host_forget_lock "$1"
    wait_until 10 umount -q -R "$dir/root" || die "the root directory of host $1 is in use"
    rmdir "$dir/root"
  fi
  for at in "$dir"/disks/*; do
    device=$(findmnt -no SOURCE --mountpoint "$at") || continue
    umount "$at"
    rmdir "$at"
    # btrfs refuses an older copy of a file system that is still mounted elsewhere, or that it remembers.
    wait_until 10 disk_is_released "$device" "$POOL/host-$1/" || die "disk $at is still in use"
    [ "$(file_system_of "$1")" != btrfs ] || btrfs device scan --forget "$device" >/dev/null 2>&1 || true
  done
}

disk_is_released() { ! grep -qsF "$2" "/sys/block/${1#/dev/}/loop/backing_file"; }

host_mount() {
  local dir
  dir=$(host_dir "$1")
  pool_ensure
  mkdir "$POOL/host-$1"
  : >"$dir/disk-paths"
  disk_make "$1" 0 4G
  mkdir "$dir"/disks/0/{upper,work}
  ln -s disks/0/upper disks/0/work "$dir"
  disks_attach "$1"
}

# /var/lib/lab-gate is the socket through which a test intercepts the host's SSH commands (lib/faults.sh).
# Make it a symlink to a directory outside the host's disk, because the process that listens on the socket
# would otherwise prevent unmounting the disk for a simulated power loss.
kind_disk() {
  ln -s lab-shared/gate "$1/var/lib/lab-gate"
  sync -f "$1"
}

host_disk_remove() {
  disks_detach "$1"
  rm -rf --one-file-system "$(host_dir "$1")"/{upper,work,pristine} "$(host_dir "$1")"/shared/* "$POOL/host-$1"
}

reset_host() { power_wipe "$1"; }

# Overrides pristine_save of lib/pristine.sh. These hosts are reset by recreating their disks, so no copy of
# their initial files is saved. The disks are synced, because the files that the first boot wrote must survive
# a simulated power loss.
pristine_save() {
  power_flush "$1"
  touch "$(host_dir "$1")/run.list"
}

fault_disk() {
  disk_require "$@"
  local dir number
  dir=$(host_dir "$1")
  echo "$2" >>"$dir/disk-paths"
  number=$(wc -l <"$dir/disk-paths")
  disk_make "$1" "$number" "$3"
  share "$1" "$dir/disks/$number/data" "$2"
  power_flush "$1"
}

# fault_fill HOST on|off: fills the disks that `lab disk` has added, or frees the space again.
fault_fill() {
  [[ ${2:-} =~ ^(on|off)$ ]] || die "usage: lab/lab fill HOST on|off"
  require_host "$1"
  local number filler size
  for number in $(disk_numbers "$1" | tail -n +2); do
    filler=$(host_dir "$1")/disks/$number/filler
    rm -f "$filler"
    # btrfs reuses the space only after a commit.
    [ "$2" = on ] || { sync -f "${filler%/*}"; continue; }
    : >"$filler"
    for ((size = 1 << 32; size >= 4096; size /= 2)); do
      fallocate -o "$(stat -c %s "$filler")" -l $size "$filler" 2>/dev/null || true
    done
  done
}

power_flush() { sync -f "$(host_dir "$1")"/disks/*/; }

# host_freeze HOST 1|0: suspends (1) or resumes (0) all processes of the host with the cgroup freezer, and
# waits until that has taken effect.
host_freeze() {
  local group
  group=$(cgroup_roots | tail -n 1)/edl$INDEX/host-$1
  [ -d "$group" ] || return 0
  echo "$2" >"$group/cgroup.freeze"
  wait_until 30 grep -qx "frozen $2" "$group/cgroup.events" || [ "$2" = 0 ] || die "host $1 does not freeze"
}

# disks_copy HOST NAME: saves a copy of the host's disk images under NAME, with only the data that would
# survive a power loss. First it writes a control file to each disk without syncing it. disks_load checks that
# the copy lacks that file's content, which shows that unsynced writes were really lost.
disks_copy() {
  local copy=$POOL/saved/$2/host-$1 control=control-$EPOCHREALTIME at
  rm -rf "$copy"
  mkdir -p "$copy"
  for at in "$(host_dir "$1")"/disks/*; do
    ! mountpoint -q "$at" || { rm -f "$at"/control-* && echo unsynced >>"$at/$control"; } 2>/dev/null || true
  done
  cp --reflink=always "$POOL/host-$1"/*.img "$copy"
  echo "$control" >"$copy/control"
}

# disks_load HOST NAME: replaces the host's disks with the copies that disks_copy saved under NAME. The host
# must be powered off.
disks_load() {
  local copy=$POOL/saved/$2/host-$1 number
  [ -d "$copy" ] || die "host $1 has no saved state '$2'"
  disks_detach "$1"
  for number in $(disk_numbers "$1"); do
    rm "$POOL/host-$1/$number.img"
    cp --reflink=always "$copy/$number.img" "$POOL/host-$1"
    disk_mount "$1" "$number"
  done
  disks_attach "$1"
  for number in $(disk_numbers "$1"); do
    [ ! -s "$(host_dir "$1")/disks/$number/$(<"$copy/control")" ] ||
      die "disk $number of host $1 has kept an unsynced file, so this power loss proves nothing"
  done
}

# Kills a frozen host. None of its processes may resume: etcd would acknowledge writes that the copy lacks.
host_end() {
  local supervisor
  supervisor=$(<"$(host_dir "$1")/supervisor.pid")
  cgroup_processes "host-$1" | grep -vx "$supervisor" | xargs -r kill -KILL 2>/dev/null || true
  host_freeze "$1" 0
  power_off_wait "$1"
}

power_kill() {
  host_runs "$1" || { say "host $1 is not running"; return 0; }
  host_freeze "$1" 1
  disks_copy "$1" .cut
  host_end "$1"
  disks_load "$1" .cut
  rm -r "$POOL/saved/.cut/host-$1"
}

power_save() {
  host_freeze "$1" 1
  disks_copy "$1" "$2"
  host_freeze "$1" 0
}

power_load() {
  ! host_runs "$1" || host_end "$1"
  disks_load "$1" "$2"
}
