# Creates one file or directory for a member of a cluster that another tool installed. The entry gets its
# owner and mode in a directory that only root can write to, and is then renamed into place.
# Arguments: KIND PATH MODE OWNER GROUP SOURCE-OR-SIZE. The kinds are:
# - `folder`: an existing one is left as it is.
# - `data`: an existing directory gets the owner and the mode, because it may be a new disk.
# - `program`: a copy of the file SOURCE, if that exists. An existing program is left as it is.
# - `file`: SIZE bytes from stdin. An existing file is kept as PATH.replaced, unless that name is taken.
# Exit codes: 24 stdin was cut off, 28 the parent is missing, 29 the path has a symlink that is not safe.

set -e
kind=$1 path=$2 mode=$3 owner=$4 group=$5 source_or_size=$6
. lib/path-checks.sh
. lib/durable.sh
. lib/as-user.sh
. lib/user-owned-paths.sh

# Sets `$base_name` to the last component, and `$private_ancestor` to the nearest root-only directory.
enter_parent_or_exit() { enter_parent_no_symlinks "$1" || { [ $? -ne 29 ] || fail_not_private; echo "${1%/*} is not a directory" >&2; exit 28; }; }
set_owner_and_mode() {
  getent group "$group" >/dev/null || { groupadd --system -- "$group"; sync_paths /etc/group /etc/gshadow /etc; }
  chown -- "$owner:$group" "$1"
  chmod -- "$mode" "$1"
  sync_paths "$1"
}
enter_parent_or_exit "$path"
if [ -e "./$base_name" ] || [ -L "./$base_name" ]; then
  case $kind in
    folder | program) exit 0 ;;
    data)
      enter_parent_or_exit "${PWD%/}/$base_name/."
      set_owner_and_mode .
      exit 0 ;;
  esac
fi
[ "$kind" != program ] || [ -e "$source_or_size" ] || exit 0

# Use a fixed temporary name, so that this run removes the leftovers of a killed run.
temp_path=${private_ancestor%/}/.$base_name.etcd-deploy-new
clean_up() { if [ -d "$temp_path" ]; then rmdir -- "$temp_path"; else rm -f -- "$temp_path"; fi; }
trap clean_up EXIT
trap 'exit 143' HUP INT TERM
clean_up
case $kind in
  program) cat -- "$source_or_size" >"$temp_path" ;;
  file) head -c "$source_or_size" >"$temp_path"; [ "$(wc -c <"$temp_path")" -eq "$source_or_size" ] || exit 24 ;;
  *) mkdir -- "$temp_path" ;;
esac
set_owner_and_mode "$temp_path"
[ ! -e "./$base_name" ] || [ -e "./$base_name.replaced" ] || durable_rename "./$base_name" "./$base_name.replaced"
durable_rename "$temp_path" "./$base_name"
# Across disks, mv makes a copy that must be synced. Do that as the directory's owner, who could have replaced
# the copy with a symlink.
if [ "$(stat -c %d -- "$private_ancestor")" != "$(stat -c %d .)" ] && set_run_as "$(stat -c %U .)" && [ -n "$run_as" ]; then
  call_as "$run_as" sync_paths "./$base_name" 2>/dev/null || :
fi
