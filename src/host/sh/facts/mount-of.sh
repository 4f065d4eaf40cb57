# `mount_of LABEL` prints the mount of the directory on descriptor 9. It asks the kernel, because neither
# paths nor device numbers reveal a bind mount (proc(5), /proc/PID/fdinfo: mnt_id).

mount_of() {
  while read -r key id; do
    [ "$key" != mnt_id: ] || { say mount "$1" "$id" && mounts="$mounts${mounts:+|}$id"; }
  done </proc/self/fdinfo/9
} 2>/dev/null
