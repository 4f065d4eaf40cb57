# Prints the mount points in /etc/fstab, at or above `$data` or `$wal`, that are not mounted. Files found
# there are not on the intended disk.

while read -r _ point _ options _; do
  point=${point%/}
  case $options in *noauto*) continue ;; esac
  case $point in /*) ;; *) continue ;; esac
  case $data/:$wal/ in "$point"/* | *:"$point"/*) ;; *) continue ;; esac
  while read -r _ _ _ _ at _; do [ "$at" != "$point" ] || continue 2; done </proc/self/mountinfo
  say unmounted "$point"
done 2>/dev/null </etc/fstab
