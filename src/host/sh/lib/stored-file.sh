# Safe access to snapshots and old data directories. The service user controls the path to old data, so no
# symlink is followed there.

. lib/path-checks.sh

# `enter_plain DIRECTORY` enters a directory. Fails if the path has a symlink that a non-root user controls.
enter_plain() {
  if approach "$1/."; then return 0; elif [ $? -ne 29 ]; then return 1; fi
  _plain=${PWD%/}/$_rest
  _plain=${_plain%/.}
  cd -P -- "$_plain" 2>/dev/null && [ "$(env pwd -P)" = "$_plain" ]
}
# `open_plain FILE` opens a file as descriptor 7, and verifies through /proc that no symlink was followed.
open_plain() {
  enter_plain "${1%/*}" && [ -f "./${1##*/}" ] && [ ! -L "./${1##*/}" ] && command exec 7<"./${1##*/}" &&
    [ "$(readlink /proc/self/fd/7)" = "$(env pwd -P)/${1##*/}" ]
}
# `open_stored FILE` sets $stored to the path by which to read the source of a restore. Exits with 23 if it
# is missing.
# shellcheck disable=SC2034 # the caller reads $stored
open_stored() {
  case $1 in
    */member.*-*Z/snap/db) stored=/proc/self/fd/7 && open_plain "$1" ;;
    *) stored=$1 && guard "${1%/*}/" && [ -f "$1" ] && [ ! -L "$1" ] ;;
  esac || { echo "$1 is not there, or is a link" >&2; exit 23; }
}
