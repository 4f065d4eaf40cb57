# `switch_to BIN-DIR STORE RELEASE` points the links in bin-dir at a release in the store. Needs set -e.

switch_to() {
  cd -- "$1"
  for name in etcd etcdctl etcdutl; do
    target=$2/$3/$name
    if [ ! -e "$target" ]; then
      case $(readlink -- "$name" || :) in "$2"/*) rm -f -- "$name"; echo changed ;; esac
      continue
    fi
    [ "$(readlink -- "$name" || :)" != "$target" ] || continue
    if [ -d "$name" ]; then echo "$1/$name" >&2; exit 22; fi
    if [ -f "$name" ] && [ ! -L "$name" ]; then
      ( umask 022; mkdir -p -- "$2/replaced" )
      ln -f -T -- "$name" "$2/replaced/$name"
    fi
    ln -s -f -T -- "$target" "$2/.link-$name"
    mv -f -T -- "$2/.link-$name" "$name"
    echo changed
  done
  sync -- "$1"
}
