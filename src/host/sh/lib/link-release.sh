# `link_release BIN-DIR RELEASES RELEASE [NAMES]` points the symlinks etcd, etcdctl and etcdutl in BIN-DIR at
# the binaries in BIN-DIR/RELEASES/RELEASE, except those in NAMES. Prints `changed` for each change, and exits
# with 22 if a directory is in the way. The caller must use `set -e`, because the function does not check for
# errors.

. lib/keep-binary.sh

link_release() {
  cd -- "$1"
  _bin_dir=$1 _releases=$2 _release=$3 _kept=${4-}
  set --
  # etcd comes last, because a later run may take its version as evidence that all three were switched.
  for name in etcdctl etcdutl etcd; do
    case " $_kept " in *" $name "*) continue ;; esac
    target=$_releases/$_release/$name
    if [ ! -e "$target" ]; then
      case $(readlink -- "$name" || :) in "$_releases"/*) durable_remove "$name"; echo changed ;; esac
      continue
    fi
    [ "$(readlink -- "$name" || :)" != "$target" ] || continue
    if [ -d "$name" ]; then echo "$_bin_dir/$name" >&2; exit 22; fi
    if [ -f "$name" ] && [ ! -L "$name" ]; then back_up_binary "$name" "$_releases"; fi
    ln -s -f -T -- "$target" "$_releases/.link-$name"
    set -- "$@" "$_releases/.link-$name" "$name"
    echo changed
  done
  durable_rename "$@"
}
