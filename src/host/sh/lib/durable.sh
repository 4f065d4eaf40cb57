# Changes to files and units that are on disk when the function returns, so that a power loss cannot undo them.
#
# A file's content, owner and mode need an fsync of the file. Its name needs an fsync of its directory: ext4 and
# XFS often commit that with another sync, but btrfs does not. Nothing here syncs a whole file system, which
# would stall the WAL of a running member.
#
# A function takes all its paths at once and syncs them with one process. Each runs in a subshell, so it changes
# no variable of the caller.

# shellcheck disable=SC2030,SC2031 # the variables are meant to stay in their subshells

actor=

# Prefer GNU sync, which Ubuntu installs as gnusync: the sync of uutils ignores its paths and syncs every file
# system.
sync_program=sync
! command -v gnusync >/dev/null || sync_program=gnusync

# `acting_as PREFIX FUNCTION ARGUMENT...` calls a function of this file as another user. PREFIX is the command
# that switches to that user, such as setpriv. Use it in directories that the service user controls.
acting_as() (actor=$1 && shift && "$@")

# `flush PATH...` syncs those of the files and directories that exist.
flush() (
  for _path; do shift; [ ! -e "$_path" ] || set -- "$@" "$_path"; done
  # shellcheck disable=SC2086 # word splitting is intended
  [ $# -eq 0 ] || exec $actor "$sync_program" -- "$@"
)

# `flush_names PATH...` syncs the directory of each path. The slash ensures that only a directory is opened.
flush_names() (
  _listed=
  for _path; do
    shift
    case $_path in */*) _path=${_path%/*}/ ;; *) _path=./ ;; esac
    case $_listed in *"//|$_path//|"*) ;; *) _listed="$_listed//|$_path//|" && set -- "$@" "$_path" ;; esac
  done
  flush "$@"
)

# `flush_new FILE` syncs a file that was just created or appended to, and its name.
flush_new() { flush "$1" "${1%/*}/"; }

# `flush_data DIRECTORY` syncs a directory with etcd's files, which are at most three levels below a data-dir.
flush_data() {
  # shellcheck disable=SC2016,SC2086 # the inner shell expands it; word splitting is intended
  $actor sh -c 'program=$1; shift; for path in "$0"/* "$0"/*/* "$0"/*/*/*; do
    if [ ! -L "$path" ] && [ -r "$path" ] && { [ -f "$path" ] || [ -d "$path" ]; }; then set -- "$@" "$path"; fi
  done; exec "$program" -- "$@" "$0/"' "$1" "$sync_program"
}

# `durable_rename FROM TO [FROM TO]...` renames files whose content is already synced, within their file
# system. Their directories are synced once, after the last rename.
durable_rename() (
  _left=$#
  while [ "$_left" -ge 2 ]; do
    # shellcheck disable=SC2086 # word splitting is intended
    $actor mv -f -T -- "$1" "$2" || exit
    set -- "$@" "$1" "$2" && shift 2 && _left=$((_left - 2))
  done
  flush_names "$@"
)

# `durable_install NEW TARGET [NEW TARGET]...` syncs new files, and only then renames them into place.
durable_install() {
  (
    _left=$#
    while [ "$_left" -ge 2 ]; do set -- "$@" "$1" && shift 2 && _left=$((_left - 2)); done
    flush "$@"
  ) && durable_rename "$@"
}

# `durable_write FILE [FROM TO]...` atomically replaces a root-owned file with stdin. Any further renames
# follow immediately, and share the directory sync.
durable_write() {
  { cat >"$1.part" && flush "$1.part" && durable_rename "$1.part" "$@"; } || { rm -f -- "$1.part" && false; }
}

# `durable_remove [-r] PATH...` deletes those of the files that exist, and with -r also directories.
durable_remove() (
  _how=-f
  [ "${1-}" != -r ] || { _how='-rf --one-file-system' && shift; }
  for _path; do shift; { [ ! -e "$_path" ] && [ ! -L "$_path" ]; } || set -- "$@" "$_path"; done
  # shellcheck disable=SC2086 # word splitting is intended
  [ $# -eq 0 ] || { $actor rm $_how -- "$@" && flush_names "$@"; }
)

# `durable_mkdir DIRECTORY [MODE]` creates a directory and its missing parents.
durable_mkdir() (
  [ ! -d "$1" ] || exit 0
  _directory=$1 _mode=${2-} _path=${1%/}
  set --
  while [ ! -d "$_path/" ]; do set -- "$@" "$_path/" && case $_path in */*) _path=${_path%/*} ;; *) _path=. ;; esac; done
  # shellcheck disable=SC2086,SC2174 # word splitting is intended, and the parents get their mode from the umask
  $actor mkdir -p ${_mode:+-m "$_mode"} -- "$_directory" && flush "$@" "$_path/"
)

# `durable_rmdir DIRECTORY` deletes a directory if it is empty.
durable_rmdir() { ! rmdir -- "$1" 2>/dev/null || flush_names "$1"; }

# `durable_enable SERVICE [OPTION]` and `durable_disable SERVICE [OPTION]` change whether a service starts at
# boot. systemd syncs neither the links nor the directories that it creates for them.
durable_enable() {
  systemctl enable --quiet ${2:+"$2"} -- "$1.service" &&
    flush_names /etc/systemd/system/. /etc/systemd/system/*/"$1.service"
}
durable_disable() {
  set -- "$1" "${2-}" /etc/systemd/system/*/"$1.service"
  systemctl disable --quiet ${2:+"$2"} -- "$1.service" && shift 2 && flush_names /etc/systemd/system/. "$@"
}
