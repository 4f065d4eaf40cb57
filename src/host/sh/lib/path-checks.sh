# Path checks for every script that changes files as root.
#
# A path is private if root owns each directory on it, from / down, and nobody else can write there, with or
# without the sticky bit. No other user can then replace a name or a symlink on it, so scripts have no races.
# Each directory is checked after it is entered, and before a name is looked up in it. etcd's own directories
# are not private: root changes their owner from inside them, and goes no deeper. (The current user is treated
# as root, because tests do not always run as root.)
#
# The functions return 28 if a directory is missing, and 29 if the path is not private. In the second case,
# `$unsafe_dir` is the offending directory, and `$unsafe_permissions` has its mode and owner.

. lib/each-line.sh
create_missing=no private_dirs= unsafe_dir= unsafe_permissions=
# The mode patterns match a write permission for the group or for others.
check_cwd_private() {
  case $private_dirs in *"//$PWD//"*) return 0 ;; esac
  _stat_output=$(stat -c '%u %a' -- .) || return 28
  # shellcheck disable=SC3067 # dash, bash and busybox have it
  { { [ "${_stat_output% *}" = 0 ] || [ -O . ]; } && case $_stat_output in *[2367] | *[2367]?) false ;; esac; } || {
    unsafe_dir=$PWD unsafe_permissions=$(stat -c '%A, owner %U' -- .)
    return 29
  }
  private_dirs="$private_dirs|//$PWD//"
}
# Checks all directories on the given paths with one process, and lists the private ones in `$private_dirs`.
# That is safe: a private directory below private ones stays private, and checks stop at the first unsafe one.
cache_private_dirs() {
  _argument_count=$#
  for _dir; do
    while case $_dir in */) ;; *) false ;; esac; do _dir=${_dir%/}; done
    while case $_dir in /?*) ;; *) false ;; esac; do
      case $private_dirs in *"|//$_dir//"*) ;; *) set -- "$@" "$_dir" ;; esac
      _dir=${_dir%/*}
    done
  done
  shift $_argument_count
  [ $# -gt 0 ] || return 0
  _stat_output=$(stat -c '%u %A %a %n/' -- / "$@" 2>/dev/null) || :
  each_line "$_stat_output" remember_if_private
}
remember_if_private() { # 'UID MODE OCTAL-MODE PATH/'
  _dir=${1#* * * } _dir=${_dir%/}
  case $_dir in *//*) return 0 ;; esac
  case ${1%" $_dir/"} in *[2367] | *[2367]?) ;; 0\ d*) private_dirs="$private_dirs|//$_dir//" ;; esac
}
# `enter_private_parent PATH` enters the parent of PATH, following symlinks. `$base_name` is then the name of
# PATH there, which is not a symlink, or `.`. `create_missing=yes` creates directories, with lib/durable.sh.
enter_private_parent() {
  remaining_path=$1 _links=0
  cd / && check_cwd_private || return
  while :; do
    while case $remaining_path in /*) ;; *) false ;; esac; do remaining_path=${remaining_path#/}; done
    base_name=${remaining_path%%/*}
    remaining_path=${remaining_path#"$base_name"}
    while case $remaining_path in /*) ;; *) false ;; esac; do remaining_path=${remaining_path#/}; done
    case $base_name in
      '' | .) [ -n "$remaining_path" ] || { base_name=.; return 0; }; continue ;;
      ..) cd -P .. || return 28; continue ;;
    esac
    if [ -L "./$base_name" ]; then
      _links=$((_links + 1))
      [ $_links -le 40 ] && _link=$(readlink -- "./$base_name") || return 28
      case $_link in /*) cd / ;; esac
      remaining_path=$_link/$remaining_path
      continue
    fi
    [ -n "$remaining_path" ] || return 0
    [ $create_missing = no ] || [ -e "./$base_name" ] || ( umask 022; durable_mkdir "./$base_name" 0755 ) || return 28
    [ -d "./$base_name" ] && cd -P "./$base_name" || return 28
    check_cwd_private || return
  done
}
enter_private() {
  enter_private_parent "$1" || return
  [ -d "./$base_name" ] && cd -P "./$base_name" || return 28
  check_cwd_private
}
fail_not_private() {
  echo "$unsafe_dir is $unsafe_permissions: others than root could exchange what root works on in it" >&2
  exit 29
}
# `require_private PATH...` exits with 29 unless the existing part of each path is private.
require_private() {
  cache_private_dirs "$@"
  for _dir; do
    enter_private "$_dir" || [ $? -ne 29 ] || fail_not_private
  done
  cd /
}
