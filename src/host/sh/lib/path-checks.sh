# Path checks for every script that changes files as root.
#
# A path is private if root owns each directory on it, from / down, and nobody else can write there, with or
# without the sticky bit. Then nobody else can replace a name or a link on it, so no script has to win a race.
# Each directory is checked after it is entered, and before a name is looked up in it. Root changes the owner
# of etcd's own directories from inside them, and goes no deeper. (The current user is treated as root,
# because tests do not always run as root.)
#
# `approach PATH` enters the parent of PATH, following links. `$last` is then its name there, which is not a
# link, or `.`. With `making=yes`, missing directories are created, which needs lib/durable.sh.
# `enter PATH` enters PATH, which must be private too.
# Both return 28 if a directory is missing, and 29 if the path is not private. `$exposed` is then the
# directory, and `$openness` its mode and owner.
#
# `guard PATH...` exits with 29 unless the existing part of each path is private.
# `ahead PATH...` checks all directories on these paths in advance, with one process. That is just as safe: a
# private directory below private ones stays private, and a walk stops at the first one that is not.

. lib/each-line.sh
making=no private_ways= exposed= openness=
private() {
  case $private_ways in *"//$PWD//"*) return 0 ;; esac
  _seen=$(stat -c '%u %a' -- .) || return 28
  # shellcheck disable=SC3067 # dash, bash and busybox have it
  { { [ "${_seen% *}" = 0 ] || [ -O . ]; } && case $_seen in *[2367] | *[2367]?) false ;; esac; } || {
    exposed=$PWD openness=$(stat -c '%A, owner %U' -- .)
    return 29
  }
  private_ways="$private_ways|//$PWD//"
}
ahead() {
  _given=$#
  for _way; do
    while case $_way in */) ;; *) false ;; esac; do _way=${_way%/}; done
    while case $_way in /?*) ;; *) false ;; esac; do
      case $private_ways in *"|//$_way//"*) ;; *) set -- "$@" "$_way" ;; esac
      _way=${_way%/*}
    done
  done
  shift $_given
  [ $# -gt 0 ] || return 0
  _seen=$(stat -c '%u %A %a %n/' -- / "$@" 2>/dev/null) || :
  each_line "$_seen" remember_if_private
}
remember_if_private() { # 'UID MODE OCTAL-MODE PATH/'
  _way=${1#* * * } _way=${_way%/}
  case $_way in *//*) return 0 ;; esac
  case ${1%" $_way/"} in *[2367] | *[2367]?) ;; 0\ d*) private_ways="$private_ways|//$_way//" ;; esac
}
approach() {
  _rest=$1 _links=0
  cd / && private || return
  while :; do
    while case $_rest in /*) ;; *) false ;; esac; do _rest=${_rest#/}; done
    last=${_rest%%/*}
    _rest=${_rest#"$last"}
    while case $_rest in /*) ;; *) false ;; esac; do _rest=${_rest#/}; done
    case $last in
      '' | .) [ -n "$_rest" ] || { last=.; return 0; }; continue ;;
      ..) cd -P .. || return 28; continue ;;
    esac
    if [ -L "./$last" ]; then
      _links=$((_links + 1))
      [ $_links -le 40 ] && _link=$(readlink -- "./$last") || return 28
      case $_link in /*) cd / ;; esac
      _rest=$_link/$_rest
      continue
    fi
    [ -n "$_rest" ] || return 0
    [ $making = no ] || [ -e "./$last" ] || ( umask 022; durable_mkdir "./$last" 0755 ) || return 28
    [ -d "./$last" ] && cd -P "./$last" || return 28
    private || return
  done
}
enter() {
  approach "$1" || return
  [ -d "./$last" ] && cd -P "./$last" || return 28
  private
}
not_private() {
  echo "$exposed is $openness: others than root could exchange what root works on in it" >&2
  exit 29
}
guard() {
  ahead "$@"
  for _way; do
    enter "$_way" || [ $? -ne 29 ] || not_private
  done
  cd /
}
