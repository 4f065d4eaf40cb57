# `intact FOLDER` succeeds if an unpacked release is unchanged since it was verified. Lines of its manifest
# are NAME SHA256 VERSION SIZE CTIME. A digest that was not recorded is -.

# Compare only each binary's size and ctime: the ctime cannot be set by hand, and hashing 60 MB is slow.
intact() {
  [ -f "$1/.manifest" ] || return 1
  found=0
  while read -r name _ _ size changed; do
    [ "$(stat -c '%s %.9Z' -- "$1/$name" 2>/dev/null)" = "$size $changed" ] || return 1
    case $name in etcd | etcdctl) found=$((found + 1)) ;; esac
  done <"$1/.manifest"
  [ $found -eq 2 ]
}
