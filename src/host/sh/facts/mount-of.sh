# `report_mount_id LABEL` prints `mount LABEL ID` for the directory on descriptor 9, and adds the ID to
# `$mount_ids`. It reads mnt_id (proc(5)), because neither paths nor device numbers reveal a bind mount.

report_mount_id() {
  while read -r key id; do
    [ "$key" != mnt_id: ] || { print_row mount "$1" "$id" && mount_ids="$mount_ids${mount_ids:+|}$id"; }
  done </proc/self/fdinfo/9
} 2>/dev/null
