# `unmounted PREFIX PATH [PATH]` prints the mount points in /etc/fstab, at or above a path, that are not
# mounted, each after the prefix. Files found there are not on the intended disk.

unmounted() {
  while read -r _ _point _ _options _; do
    _point=${_point%/}
    case $_options in *noauto*) continue ;; esac
    case $_point in /*) ;; *) continue ;; esac
    case $2/:${3-}/ in "$_point"/* | *:"$_point"/*) ;; *) continue ;; esac
    while read -r _ _ _ _ _at _; do [ "$_at" != "$_point" ] || continue 2; done </proc/self/mountinfo
    printf '%s%s\n' "$1" "$_point"
  done 2>/dev/null </etc/fstab
}

# `must_be_mounted PATH` exits with 23 if the path is on a file system in /etc/fstab that is not mounted.
must_be_mounted() { ! unmounted 'listed in /etc/fstab, but not mounted: ' "$1" | grep -m 1 . >&2 || exit 23; }
