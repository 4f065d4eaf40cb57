# Replaces the keys and certificates of an adopted member at their existing paths. Needs lib/member-change.sh and
# `$state`.
# A list has one line for each pair: NAME<TAB>PATH OF KEY<TAB>PATH OF CERTIFICATE. The files beside the list
# are NAME.key and NAME.crt.
#
# The service user often owns the directory of a key pair, and can replace any entry in it. So root opens no
# file there. It works in its own subdirectory (the workbench), and uses only hard links and renames, which
# follow no symlinks.

. lib/key-pair-checks.sh
. lib/user-owned-paths.sh
pairs_tab=$(printf '\t')

# `workbench PATH` enters a subdirectory next to the file that only root can access.
workbench() {
  enter_folder_of "$1" || return 1
  _bench=$bench_prefix${state##*/} _parent=$(env pwd -P)
  { [ -d "$_bench" ] || mkdir -m 0700 -- "$_bench"; } && cd -P -- "./$_bench" || return 1
  { [ "$(env pwd -P)" = "${_parent%/}/$_bench" ] && is_own_folder .; } || { echo "$_parent/$_bench is not private" >&2; return 1; }
}
clear_workbench() { workbench "$1" && rm -f -- old key crt && cd -P .. && durable_rmdir "$_bench"; }

# `link_old PATH KIND` hard-links a file as `old` into root's private subdirectory next to it, and enters that
# subdirectory. Fails unless the file has PEM of the given kind, `key` or `crt`.
link_old() {
  workbench "$1" && rm -f -- old && ln -T -- "../$leaf" old && [ ! -L old ] && [ -f old ] || return 1
  if holds_key <old; then [ "$2" = key ]
  else [ "$2" = crt ] && grep -q -e '-----BEGIN CERTIFICATE' old; fi || {
    echo "$1 does not hold the expected kind of PEM" >&2
    return 1
  }
}

# `each_pair LIST COMMAND...` runs the command for each key pair in the file LIST, with its name in `$pair`
# and its paths in `$key` and `$crt`.
each_pair() (in_each_pair "$@")
in_each_pair() {
  _list=$1
  shift
  [ -f "$_list" ] || exit 0
  while IFS=$pairs_tab read -r pair key crt; do
    ("$@")
    _status=$?
    { clear_workbench "$key"; clear_workbench "$crt"; } 2>/dev/null
    [ $_status = 0 ] || exit 1
  done <"$_list"
}

# Backs up a key or certificate with its owner, mode, ACL and SELinux label. A copy from an earlier attempt is
# kept.
save_file() { # PATH KIND
  _saved=$state/previous/$pair.$2
  [ -f "$_saved" ] ||
    { link_old "$1" "$2" && cp -a -- old "$_saved.part" && durable_install "$_saved.part" "$_saved"; }
}
save_pair() { save_file "$key" key && save_file "$crt" crt; }
# Backs up all key pairs that are about to be replaced, and then lists them for the rollback.
save_pairs() {
  [ -f "$state/next/pairs" ] || return 0
  each_pair "$state/next/pairs" save_pair && cat -- "$state/next/pairs" >>"$state/previous/pairs" &&
    flush_new "$state/previous/pairs"
}

# Copies a file into root's private subdirectory next to its target, with the attributes of the file that it
# will replace.
prepare_file() { # PATH KIND FOLDER
  workbench "$1" && rm -f -- "$2" && cp -a -- "$state/previous/$pair.$2" "$2" &&
    { [ "$3" = "$state/previous" ] || cat -- "$3/$pair.$2" >"$2"; } &&
    flush "$2"
}
# `put_pair FOLDER` installs a key and its certificate from that directory. Both are renamed in immediate
# succession, because etcd reads them at each handshake.
put_pair() {
  prepare_file "$key" key "$1" && exec 5<. || return 1
  _key_leaf=$leaf
  prepare_file "$crt" crt "$1" &&
    durable_rename /proc/self/fd/5/key "/proc/self/fd/5/../$_key_leaf" crt "../$leaf"
}
