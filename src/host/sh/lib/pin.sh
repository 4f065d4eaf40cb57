# Access to folders that another tool gave to the user of etcd. Needs lib/private-way.sh.
#
# `pin PATH` enters the parent of PATH like `approach`. It also accepts a path that is not private, if the
# kernel confirms that no link led elsewhere. The caller must not follow `./$last`, which may be a link then.
# `$safe` is the nearest private folder.

# shellcheck disable=SC2034 # the caller reads $safe
pin() {
  _pinned=0
  approach "$1" || _pinned=$?
  safe=$PWD
  [ $_pinned -eq 29 ] || return $_pinned
  safe=${exposed%/*}/ last=${1##*/}
  cd -P -- "${1%/*}/" 2>/dev/null || return 28
  [ "$(env pwd -P)" = "${1%/*}" ] || return 29
}
