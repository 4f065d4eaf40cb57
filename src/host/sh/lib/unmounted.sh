# `print_unmounted PREFIX PATH [PATH]` prints PREFIX and the mount point for each entry of /etc/fstab that
# should hold one of the paths, but is not mounted. Files at such a path are not on the intended disk.

print_unmounted() {
  while read -r _ _mount_point _ _options _; do
    _mount_point=${_mount_point%/}
    case $_options in *noauto*) continue ;; esac
    case $_mount_point in /*) ;; *) continue ;; esac
    case $2/:${3-}/ in "$_mount_point"/* | *:"$_mount_point"/*) ;; *) continue ;; esac
    while read -r _ _ _ _ _mounted_at _; do [ "$_mounted_at" != "$_mount_point" ] || continue 2; done </proc/self/mountinfo
    printf '%s%s\n' "$1" "$_mount_point"
  done 2>/dev/null </etc/fstab
}

# `require_mounted PATH` exits with 23 if the path is on a file system in /etc/fstab that is not mounted.
require_mounted() { ! print_unmounted 'listed in /etc/fstab, but not mounted: ' "$1" | grep -m 1 . >&2 || exit 23; }
