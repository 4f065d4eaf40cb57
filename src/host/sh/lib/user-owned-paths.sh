# Safe access to paths that the service user controls, as is common if another tool installed the member. The
# functions build on `enter_private_parent` of lib/path-checks.sh, which walks down to a path's parent. It
# returns 28 for a missing directory. It returns 29 inside the first directory that others than root can write
# to, and sets `$unsafe_dir` to that directory and `$remaining_path` to the rest of the path.
#
# `enter_parent_no_symlinks PATH` enters the parent of PATH, and sets `$base_name` to the last component,
# which may be a symlink and must not be followed. A path that other users can write to is accepted only if it
# has no symlink, so that `pwd -P` prints it unchanged. `$private_ancestor` is the nearest root-only
# directory.

# shellcheck disable=SC2034 # the caller reads $private_ancestor
enter_parent_no_symlinks() {
  _enter_status=0
  enter_private_parent "$1" || _enter_status=$?
  private_ancestor=$PWD
  [ "$_enter_status" -eq 29 ] || return "$_enter_status"
  private_ancestor=${unsafe_dir%/*}/ base_name=${1##*/}
  cd -P -- "${1%/*}/" 2>/dev/null || return 28
  [ "$(env pwd -P)" = "${1%/*}" ] || return 29
}

# `enter_dir_of_file PATH` enters the directory of the file that PATH leads to, and sets `$file_name` to its
# name. Below an unsafe directory, the path must either have no symlink, or lead to a directory with the same
# owner as the unsafe one. That owner must not be root.
enter_dir_of_file() {
  if enter_private_parent "$1"; then file_name=$base_name; return 0; elif [ $? -ne 29 ]; then return 1; fi
  _unsafe_dir_owner=$(stat -c %u -- .) _unresolved_path=${PWD%/}/$remaining_path
  _resolved_path=$(readlink -f -- "$_unresolved_path") && cd -P -- "${_resolved_path%/*}/" || return 1
  file_name=${_resolved_path##*/}
  [ "$(env pwd -P)/$file_name" = "$_unresolved_path" ] || { [ "$_unsafe_dir_owner" != 0 ] && [ "$(stat -c %u -- .)" = "$_unsafe_dir_owner" ]; } || {
    echo "$1 leads out of $unsafe_dir through a link that others than root can change" >&2
    return 1
  }
}
