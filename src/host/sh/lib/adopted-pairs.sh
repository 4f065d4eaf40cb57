# Replaces the keys and certificates of a member that another tool installed, at their existing paths. The
# including script sets `$state_dir` and includes lib/member-change.sh.
# The file `pairs` lists them, one line NAME<TAB>KEY-PATH<TAB>CERTIFICATE-PATH for each pair. The contents to
# install are NAME.key and NAME.crt, in the same directory as that list.
#
# The service user often owns the directory of a key pair, and can replace any entry in it. So root opens no
# file there. It uses a private work directory inside that directory, and only hard links and renames, which
# follow no symlinks.

. lib/key-pair-checks.sh
. lib/user-owned-paths.sh
pairs_tab=$(printf '\t')

# `enter_work_dir PATH` creates and enters the work directory next to a file.
enter_work_dir() {
  enter_dir_of_file "$1" || return 1
  _work_dir=$work_dir_prefix${state_dir##*/} _parent=$(env pwd -P)
  { [ -d "$_work_dir" ] || mkdir -m 0700 -- "$_work_dir"; } && cd -P -- "./$_work_dir" || return 1
  { [ "$(env pwd -P)" = "${_parent%/}/$_work_dir" ] && is_own_private_dir .; } ||
    { echo "$_parent/$_work_dir is not private" >&2; return 1; }
}
remove_work_dir() { enter_work_dir "$1" && rm -f -- old key crt && cd -P .. && durable_rmdir "$_work_dir"; }

# `link_into_work_dir PATH KIND` enters a file's work directory, and hard-links the file there as `old`. Fails
# unless the file contains PEM of the given kind, `key` or `crt`.
link_into_work_dir() {
  enter_work_dir "$1" && rm -f -- old && ln -T -- "../$file_name" old && [ ! -L old ] && [ -f old ] || return 1
  if contains_private_key <old; then [ "$2" = key ]
  else [ "$2" = crt ] && grep -q -e '-----BEGIN CERTIFICATE' old; fi || {
    echo "$1 does not hold the expected kind of PEM" >&2
    return 1
  }
}

# `each_key_pair LIST COMMAND...` runs the command for each key pair in the file LIST, with its name in
# `$pair_name` and its paths in `$key` and `$crt`.
each_key_pair() (loop_over_key_pairs "$@")
loop_over_key_pairs() {
  _list=$1
  shift
  [ -f "$_list" ] || exit 0
  while IFS=$pairs_tab read -r pair_name key crt; do
    ("$@")
    _status=$?
    { remove_work_dir "$key"; remove_work_dir "$crt"; } 2>/dev/null
    [ $_status = 0 ] || exit 1
  done <"$_list"
}

# Backs up a key or certificate with its owner, mode, ACL and SELinux label, unless a backup exists.
back_up_pem() { # PATH KIND
  _backup=$state_dir/previous/$pair_name.$2
  [ -f "$_backup" ] ||
    { link_into_work_dir "$1" "$2" && cp -a -- old "$_backup.part" && durable_install "$_backup.part" "$_backup"; }
}
back_up_key_pair() { back_up_pem "$key" key && back_up_pem "$crt" crt; }
# Backs up all key pairs that are about to be replaced, and then lists them for the rollback.
back_up_key_pairs() {
  [ -f "$state_dir/next/pairs" ] || return 0
  each_key_pair "$state_dir/next/pairs" back_up_key_pair && cat -- "$state_dir/next/pairs" >>"$state_dir/previous/pairs" &&
    sync_new_file "$state_dir/previous/pairs"
}

# Writes a key or certificate into the work directory, with the attributes of the file that it replaces.
stage_pem() { # PATH KIND SOURCE-DIRECTORY
  enter_work_dir "$1" && rm -f -- "$2" && cp -a -- "$state_dir/previous/$pair_name.$2" "$2" &&
    { [ "$3" = "$state_dir/previous" ] || cat -- "$3/$pair_name.$2" >"$2"; } &&
    sync_paths "$2"
}
# `install_key_pair SOURCE-DIRECTORY` renames a key and its certificate into place in immediate succession,
# because etcd reads them at each handshake. Descriptor 5 keeps the key's work directory open.
install_key_pair() {
  stage_pem "$key" key "$1" && exec 5<. || return 1
  _key_name=$file_name
  stage_pem "$crt" crt "$1" &&
    durable_rename /proc/self/fd/5/key "/proc/self/fd/5/../$_key_name" crt "../$file_name"
}
