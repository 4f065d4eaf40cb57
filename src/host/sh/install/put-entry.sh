# Creates one file or directory for a member of an adopted cluster. It gets its owner and mode in a directory
# that only root can write to, and is then renamed into place.
# Arguments: KIND PATH MODE OWNER GROUP DETAIL. The kinds are:
# - `folder`: an existing one is left as it is.
# - `data`: an existing directory gets the owner and the mode, because it may be a new disk.
# - `program`: a copy of the file DETAIL, if that exists. An existing program is left as it is.
# - `file`: DETAIL bytes from stdin. An existing file is kept as PATH.replaced, unless that name is taken.

set -e
kind=$1 path=$2 mode=$3 owner=$4 group=$5 detail=$6
. lib/path-checks.sh
. lib/durable.sh
. lib/as-user.sh
. lib/user-owned-paths.sh

must_pin() { pin "$1" || { [ $? -ne 29 ] || not_private; echo "${1%/*} is not a directory" >&2; exit 28; }; }
hand_over() {
  getent group "$group" >/dev/null || { groupadd --system -- "$group"; flush /etc/group /etc/gshadow /etc; }
  chown -- "$owner:$group" "$1"
  chmod -- "$mode" "$1"
  flush "$1"
}
must_pin "$path"
if [ -e "./$last" ] || [ -L "./$last" ]; then
  case $kind in
    folder | program) exit 0 ;;
    data)
      must_pin "${PWD%/}/$last/."
      hand_over .
      exit 0 ;;
  esac
fi
[ "$kind" != program ] || [ -e "$detail" ] || exit 0

# Use a fixed temporary name, so that this run removes the leftovers of a killed run.
temp=${safe%/}/.$last.etcd-deploy-new
sweep() { if [ -d "$temp" ]; then rmdir -- "$temp"; else rm -f -- "$temp"; fi; }
trap sweep EXIT
trap 'exit 143' HUP INT TERM
sweep
case $kind in
  program) cat -- "$detail" >"$temp" ;;
  file) head -c "$detail" >"$temp"; [ "$(wc -c <"$temp")" -eq "$detail" ] || exit 24 ;;
  *) mkdir -- "$temp" ;;
esac
hand_over "$temp"
[ ! -e "./$last" ] || [ -e "./$last.replaced" ] || durable_rename "./$last" "./$last.replaced"
durable_rename "$temp" "./$last"
# Across disks, mv makes a copy that must be synced. Do that as the directory's owner, who could have replaced
# the copy with a symlink.
if [ "$(stat -c %d -- "$safe")" != "$(stat -c %d .)" ] && as_user "$(stat -c %U .)" && [ -n "$as" ]; then
  acting_as "$as" flush "./$last" 2>/dev/null || :
fi
