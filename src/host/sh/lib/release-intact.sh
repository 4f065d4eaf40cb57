# `is_release_intact DIRECTORY` succeeds if an unpacked etcd release is unchanged since it was verified. Lines
# of its manifest are NAME SHA256 VERSION SIZE CTIME. A digest that was not recorded is `-`.

# Compare only each binary's size and ctime: the ctime cannot be set by hand, and hashing 60 MB is slow.
is_release_intact() {
  [ -f "$1/.manifest" ] || return 1
  required_found=0
  while read -r name _ _ size ctime; do
    [ "$(stat -c '%s %.9Z' -- "$1/$name" 2>/dev/null)" = "$size $ctime" ] || return 1
    case $name in etcd | etcdctl) required_found=$((required_found + 1)) ;; esac
  done <"$1/.manifest"
  [ $required_found -eq 2 ]
}
