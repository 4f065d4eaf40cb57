# `switch_to BIN-DIR STORE RELEASE` activates an installed etcd release: it points the symlinks etcd, etcdctl
# and etcdutl in BIN-DIR at the binaries in STORE/RELEASE. STORE is the directory that has one subdirectory
# for each installed release. The caller must use `set -e`, because the function does not check for errors.

. lib/keep-binary.sh

switch_to() {
  cd -- "$1"
  _bin=$1 _store=$2 _release=$3
  set --
  for name in etcd etcdctl etcdutl; do
    target=$_store/$_release/$name
    if [ ! -e "$target" ]; then
      case $(readlink -- "$name" || :) in "$_store"/*) durable_remove "$name"; echo changed ;; esac
      continue
    fi
    [ "$(readlink -- "$name" || :)" != "$target" ] || continue
    if [ -d "$name" ]; then echo "$_bin/$name" >&2; exit 22; fi
    if [ -f "$name" ] && [ ! -L "$name" ]; then keep_binary "$name" "$_store"; fi
    ln -s -f -T -- "$target" "$_store/.link-$name"
    set -- "$@" "$_store/.link-$name" "$name"
    echo changed
  done
  durable_rename "$@"
}
