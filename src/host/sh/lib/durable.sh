# Functions that change files and units durably: once a function returns, a power loss cannot undo its change.
#
# A file's content, owner and mode need an fsync of the file. Its name needs an fsync of its directory: ext4
# and XFS often commit that with another sync, but btrfs does not. Nothing here syncs a whole file system,
# which would stall the WAL of a running member.
#
# A function takes all its paths at once and syncs them with one process. Each runs in a subshell, so it
# changes no variable of the caller.

# shellcheck disable=SC2030,SC2031 # the variables are meant to stay in their subshells

# The command prefix that runs these functions' programs as another user. It is empty for root.
user_prefix=

# Prefer GNU sync (gnusync on Ubuntu): the sync of uutils ignores its paths and syncs every file system.
sync_program=sync
! command -v gnusync >/dev/null || sync_program=gnusync

# `call_as PREFIX FUNCTION ARGUMENT...` calls a function of this file as another user. PREFIX switches to that
# user (lib/as-user.sh). Use it in directories that the service user controls.
call_as() (user_prefix=$1 && shift && "$@")

# `sync_paths PATH...` syncs files and directories, and skips missing ones.
sync_paths() (
  for _path; do shift; [ ! -e "$_path" ] || set -- "$@" "$_path"; done
  # shellcheck disable=SC2086 # word splitting is intended
  [ $# -eq 0 ] || exec $user_prefix "$sync_program" -- "$@"
)

# `sync_parents PATH...` syncs the directory of each path. The slash ensures that only a directory is opened.
sync_parents() (
  _listed=
  for _path; do
    shift
    case $_path in */*) _path=${_path%/*}/ ;; *) _path=./ ;; esac
    case $_listed in *"//|$_path//|"*) ;; *) _listed="$_listed//|$_path//|" && set -- "$@" "$_path" ;; esac
  done
  sync_paths "$@"
)

# `sync_new_file FILE` syncs a file that was just created or appended to, and its name.
sync_new_file() { sync_paths "$1" "${1%/*}/"; }

# `sync_data_dir DIRECTORY` syncs a directory and etcd's files in it, which are at most three levels deep.
sync_data_dir() {
  # shellcheck disable=SC2016,SC2086 # the inner shell expands it; word splitting is intended
  $user_prefix sh -c 'program=$1; shift; for path in "$0"/* "$0"/*/* "$0"/*/*/*; do
    if [ ! -L "$path" ] && [ -r "$path" ] && { [ -f "$path" ] || [ -d "$path" ]; }; then set -- "$@" "$path"; fi
  done; exec "$program" -- "$@" "$0/"' "$1" "$sync_program"
}

# `durable_rename FROM TO [FROM TO]...` renames files whose content is already synced, within their file
# system. Their directories are synced once, after the last rename.
durable_rename() (
  _remaining=$#
  while [ "$_remaining" -ge 2 ]; do
    # shellcheck disable=SC2086 # word splitting is intended
    $user_prefix mv -f -T -- "$1" "$2" || exit
    set -- "$@" "$1" "$2" && shift 2 && _remaining=$((_remaining - 2))
  done
  sync_parents "$@"
)

# `durable_install NEW TARGET [NEW TARGET]...` syncs new files, and only then renames them into place.
durable_install() {
  (
    _remaining=$#
    while [ "$_remaining" -ge 2 ]; do set -- "$@" "$1" && shift 2 && _remaining=$((_remaining - 2)); done
    sync_paths "$@"
  ) && durable_rename "$@"
}

# `durable_write FILE [FROM TO]...` atomically replaces a root-owned file with stdin. Any further renames
# follow immediately, and share the directory sync.
durable_write() {
  { cat >"$1.part" && sync_paths "$1.part" && durable_rename "$1.part" "$@"; } || { rm -f -- "$1.part" && false; }
}

# `durable_remove [-r] PATH...` deletes files, and with -r also directories. Missing paths are skipped.
durable_remove() (
  _rm_options=-f
  [ "${1-}" != -r ] || { _rm_options='-rf --one-file-system' && shift; }
  for _path; do shift; { [ ! -e "$_path" ] && [ ! -L "$_path" ]; } || set -- "$@" "$_path"; done
  # shellcheck disable=SC2086 # word splitting is intended
  [ $# -eq 0 ] || { $user_prefix rm $_rm_options -- "$@" && sync_parents "$@"; }
)

# `durable_mkdir DIRECTORY [MODE]` creates a directory and its missing parents.
durable_mkdir() (
  [ ! -d "$1" ] || exit 0
  _directory=$1 _mode=${2-} _path=${1%/}
  set --
  while [ ! -d "$_path/" ]; do set -- "$@" "$_path/" && case $_path in */*) _path=${_path%/*} ;; *) _path=. ;; esac; done
  # shellcheck disable=SC2086,SC2174 # word splitting is intended, and the umask sets the mode of parents
  $user_prefix mkdir -p ${_mode:+-m "$_mode"} -- "$_directory" && sync_paths "$@" "$_path/"
)

# `durable_rmdir DIRECTORY` deletes a directory if it is empty.
durable_rmdir() { ! rmdir -- "$1" 2>/dev/null || sync_parents "$1"; }

# `durable_enable SERVICE [OPTION]` and `durable_disable SERVICE [OPTION]` change whether a service starts at
# boot. systemd syncs neither the links nor the directories that it creates for them.
durable_enable() {
  systemctl enable --quiet ${2:+"$2"} -- "$1.service" &&
    sync_parents /etc/systemd/system/. /etc/systemd/system/*/"$1.service"
}
durable_disable() {
  set -- "$1" "${2-}" /etc/systemd/system/*/"$1.service"
  systemctl disable --quiet ${2:+"$2"} -- "$1.service" && shift 2 && sync_parents /etc/systemd/system/. "$@"
}
