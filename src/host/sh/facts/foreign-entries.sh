# Prints `foreign-entry PATH VERSION` for each entry at a member's paths that etcd-deploy never creates: a
# binary that is not a link into the directory of releases, or a unit or TLS file that is not a file, such as
# a dangling symlink. VERSION is set only for a binary that every user can run. Needs facts/binaries.sh.

is_link_to_release() {
  [ -L "$bin_dir/$1" ] || return 1
  # The first tests save a process on a member's host.
  if [ "${release_dir%/*}" -ef "$bin_dir/.etcd" ] && [ "$bin_dir/$1" -ef "$release_dir/$1" ]; then return 0; fi
  case $(readlink -- "$bin_dir/$1") in .etcd/*) ;; *) false ;; esac
}
foreign_version() {
  # The directory of a running member needs no versions, because its binaries are that member's.
  { [ -f "$bin_dir/$1" ] && [ ! "/proc/$pid/exe" -ef "$bin_dir/etcd" ]; } || return 0
  case $1 in etcd) set -- "$1" --version ;; *) set -- "$1" version ;; esac
  unprivileged env "$allow_arm64" timeout 5 "$bin_dir/$1" "$2" </dev/null 2>/dev/null | head -c 4096 | version_line |
    sed -nE "s/^$1 [Vv]ersion: ([0-9A-Za-z.+-]{1,64})\$/\\1/p"
}
for tool in etcd etcdctl etcdutl; do
  { [ -e "$bin_dir/$tool" ] || [ -L "$bin_dir/$tool" ]; } || continue
  is_link_to_release $tool || print_row foreign-entry "$bin_dir/$tool" "$(foreign_version $tool)"
done
for path in "$unit" "$ca_dir/ca.pem" "$ca_dir/etcd.pem" "$ca_dir/etcd-key.pem"; do
  [ -f "$path" ] || { [ ! -e "$path" ] && [ ! -L "$path" ]; } || print_row foreign-entry "$path"
done

# Prints `older-ca` if ca.pem was written before etcd-deploy created its directories on the host, and so by
# somebody else. A birth time of 0 is unknown. An established member that runs needs no such evidence.
if [ -f "$ca_dir/ca.pem" ] && { [ "$pid" = 0 ] || [ -f "$bootstrap_marker" ]; }; then
  first_trace=$(stat -c %W -- "$bin_dir/.etcd" "${state_dir%/*}" 2>/dev/null | sort -un | head -n 1)
  if [ "$(stat -L -c %Y -- "$ca_dir/ca.pem")" -lt "$first_trace" ] 2>/dev/null; then print_row older-ca yes; fi
fi
