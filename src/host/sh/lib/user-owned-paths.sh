# Safe access to directories of an adopted member that the service user owns. Needs lib/path-checks.sh.
#
# `pin PATH` enters the parent of PATH, and sets `$last` to the final component. A path that non-root users
# can write to is accepted only if the kernel confirms that no symlink was followed. The caller must not
# follow `./$last`, which may then be a symlink. `$safe` is the nearest directory that only root can write to.

# shellcheck disable=SC2034 # the caller reads $safe
pin() {
  _pinned=0
  approach "$1" || _pinned=$?
  safe=$PWD
  [ "$_pinned" -eq 29 ] || return "$_pinned"
  safe=${exposed%/*}/ last=${1##*/}
  cd -P -- "${1%/*}/" 2>/dev/null || return 28
  [ "$(env pwd -P)" = "${1%/*}" ] || return 29
}

# `enter_folder_of PATH` enters the directory of the file that PATH leads to, and sets `$leaf` to its name. A
# link that another user controls must lead to a directory of that user.
enter_folder_of() {
  if approach "$1"; then leaf=$last; return 0; elif [ $? -ne 29 ]; then return 1; fi
  _user=$(stat -c %u -- .) _plain=${PWD%/}/$_rest
  _real=$(readlink -f -- "$_plain") && cd -P -- "${_real%/*}/" || return 1
  leaf=${_real##*/}
  [ "$(env pwd -P)/$leaf" = "$_plain" ] || { [ "$_user" != 0 ] && [ "$(stat -c %u -- .)" = "$_user" ]; } || {
    echo "$1 leads out of $exposed through a link that others than root can change" >&2
    return 1
  }
}
