# Safe access to paths that the service user controls, as is common if another tool installed the member.
# Needs lib/path-checks.sh, and returns the same codes: 28 for a missing directory, and 29 for an unsafe path.
#
# `enter_parent_no_symlinks PATH` enters the parent of PATH, and sets `$base_name` to the last component,
# which may be a symlink and must not be followed. A path that other users can write to is accepted only if it
# has no symlink, as the kernel confirms. `$private_ancestor` is the nearest root-only directory.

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
# name. A symlink that another user controls must lead to a directory of that user.
enter_dir_of_file() {
  if enter_private_parent "$1"; then file_name=$base_name; return 0; elif [ $? -ne 29 ]; then return 1; fi
  _owner=$(stat -c %u -- .) _literal_path=${PWD%/}/$remaining_path
  _resolved_path=$(readlink -f -- "$_literal_path") && cd -P -- "${_resolved_path%/*}/" || return 1
  file_name=${_resolved_path##*/}
  [ "$(env pwd -P)/$file_name" = "$_literal_path" ] || { [ "$_owner" != 0 ] && [ "$(stat -c %u -- .)" = "$_owner" ]; } || {
    echo "$1 leads out of $unsafe_dir through a link that others than root can change" >&2
    return 1
  }
}
