# Safe access to snapshots, and to old data directories that earlier runs renamed and kept. The service user
# controls the path to old data, so a symlink is followed only in directories that root alone can write to.

. lib/path-checks.sh

# `enter_no_symlinks DIRECTORY` enters a directory. Fails at a symlink that a non-root user controls.
# enter_private_parent walks down the path, and returns 29 inside the first directory that others than root
# can write to. The rest of the path, which it leaves in `$remaining_path`, must then resolve to itself.
enter_no_symlinks() {
  if enter_private_parent "$1/."; then return 0; elif [ $? -ne 29 ]; then return 1; fi
  _literal_path=${PWD%/}/$remaining_path
  _literal_path=${_literal_path%/.}
  cd -P -- "$_literal_path" 2>/dev/null && [ "$(env pwd -P)" = "$_literal_path" ]
}
# `open_no_symlinks FILE` opens a file as descriptor 7, and checks in /proc that no symlink was followed.
open_no_symlinks() {
  enter_no_symlinks "${1%/*}" && [ -f "./${1##*/}" ] && [ ! -L "./${1##*/}" ] && command exec 7<"./${1##*/}" &&
    [ "$(readlink /proc/self/fd/7)" = "$(env pwd -P)/${1##*/}" ]
}
# Sets `$source_path` to a safe path for reading a snapshot or an old database, or exits with 23.
# shellcheck disable=SC2034 # the caller reads $source_path
open_restore_source() {
  case $1 in
    */member.*-*Z/snap/db) source_path=/proc/self/fd/7 && open_no_symlinks "$1" ;;
    *) source_path=$1 && require_private "${1%/*}/" && [ -f "$1" ] && [ ! -L "$1" ] ;;
  esac || { echo "$1 is not there, or is a link" >&2; exit 23; }
}
