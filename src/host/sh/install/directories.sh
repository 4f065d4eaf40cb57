# Creates directories, and prints a line for each change.
# Arguments: the service user, then CLAIM MODE OWNER PATH for each directory, parents first. CLAIM is `own`
# (mode and owner are enforced) or `shared` (others use it too, so an existing one is left as it is).
# `inherited` is like `own`, but runs as the service user if a non-root user can write to a parent.
# `parent` is only created if it is missing.

set -e
user=$1
shift
. lib/path-checks.sh
. lib/durable.sh
. lib/as-user.sh
. lib/with-group.sh

stop() { [ "$1" -ne 29 ] || not_private; echo "cannot create $path: it, or one of its parents, is not a directory" >&2; exit "$1"; }
newline='
' changed=''
# Prints a change to the current directory, and adds the directory to the single sync at the end.
say() { changed=$changed$newline$PWD/; [ $made = yes ] || echo "$1"; }
reaches() { setpriv --reuid="$id" --regid="$group" --groups="$groups" test -x "$1" 2>/dev/null; }
# Succeeds for an empty directory with root's default owner and mode, which an interrupted run may have left.
is_half_made() { [ "$(stat -c '%u %a' -- "$path")" = '0 700' ] && [ -z "$(ls -A -- "$path")" ]; }
can_check=no
if [ "$user" != root ] && command -v setpriv >/dev/null; then
  id=$(id -u -- "$user") group=$(id -g -- "$user") groups=$(id -G -- "$user" | tr ' ' ,) can_check=yes
fi

# Check the permissions of all paths with one process. `ahead` ignores the arguments that are not paths.
ahead "$@"
while [ $# -ge 4 ]; do
  claim=$1 mode=$2 owner=$3 path=$4
  shift 4
  [ "$claim" != parent ] || [ ! -d "$path" ] || is_half_made || continue
  made=no making=yes found=0
  approach "$path" || found=$?
  making=no
  case $claim,$found in
    inherited,29 | parent,29)
      if [ "$user" = root ]; then [ -d "$path" ] || stop 29; continue; fi
      # shellcheck disable=SC2086 # word splitting is intended
      { as_user "$user" && acting_as "$as" durable_mkdir "$path" && $as chmod -- "$mode" "$path"; } || stop 29
      acting_as "$as" flush "$path/" || stop 29
      continue ;;
    inherited,0 | parent,0) claim=own ;;
    *,0) ;;
    *) stop $found ;;
  esac
  if [ ! -e "./$last" ]; then
    # Set the mode at creation, because a later run does not correct an existing shared directory.
    # shellcheck disable=SC2174 # -p is for bin-dir, which the upload of a release may make at the same moment
    ( umask 022; mkdir -p -m "$mode" -- "./$last" )
    made=yes changed=$changed$newline$PWD/$newline$PWD/$last/
    echo "made $path"
  fi
  # Enter the directory before changing its owner and mode, so that renaming it cannot redirect the changes.
  { [ "$last" != . ] && [ -d "./$last" ] && cd -P "./$last"; } || stop 28
  [ "$claim" = own ] || private || stop $?
  if [ "$claim" = own ] || [ $made = yes ]; then
    now=$(stat -c '%U %a' -- .)
    [ "${now% *}" = "$owner" ] || { chown -- "$(with_group "$owner")" .; say "owner of $path"; }
    [ "${now#* }" = "$mode" ] || { chmod -- "$mode" .; say "mode of $path"; }
  fi

  # Existing parents keep their mode, but the service user must be able to traverse them.
  if [ $can_check = yes ] && ! reaches "$path"; then
    near='' rest=${path#/}/
    while [ -n "$rest" ]; do
      near=$near/${rest%%/*} rest=${rest#*/}
      reaches "$near" || break
    done
    echo "$near is $(stat -L -c '%A, owner %U' -- "$near")" >&2
    exit 21
  fi
done
# shellcheck disable=SC2086 # one path a line
( set -f; IFS=$newline; flush $changed )
