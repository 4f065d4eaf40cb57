# Creates directories, and prints a line for each change.
# Arguments: the service user, then POLICY MODE OWNER PATH for each directory, parents first. POLICY is:
# - `own`: the mode and owner are enforced.
# - `shared`: other software uses the directory too, so an existing one is left as it is.
# - `inherited`: like `own`, but the service user does the work if a non-root user can write to a parent.
# - `parent`: like `inherited` for a missing directory. An existing one is left as it is.
# Exit codes: 21 the service user cannot enter a parent, 28 a path is not a directory, 29 a path is unsafe.
#
# A path is private, and so safe, if only root can write to its directories. `enter_private_parent PATH`
# enters the parent and sets `$base_name` to the last component, or returns 29 if the path is not private. It
# creates missing parents if `$create_missing` is yes. `set_run_as` sets `$run_as`, a prefix that switches to
# a user.

set -e
user=$1
shift
. lib/path-checks.sh
. lib/durable.sh
. lib/as-user.sh
. lib/with-group.sh

fail_on_path() { [ "$1" -ne 29 ] || fail_not_private; echo "cannot create $path: it, or one of its parents, is not a directory" >&2; exit "$1"; }
newline='
' dirs_to_sync=''
# Prints a message on the current directory unless it is new, and queues it for the single sync at the end.
report_change() { dirs_to_sync=$dirs_to_sync$newline$PWD/; [ $was_created = yes ] || echo "$1"; }
user_can_enter() { setpriv --reuid="$uid" --regid="$gid" --groups="$groups" test -x "$1" 2>/dev/null; }
# Succeeds for an empty directory with root's default owner and mode, which an interrupted run may have left.
is_incomplete_directory() { [ "$(stat -c '%u %a' -- "$path")" = '0 700' ] && [ -z "$(ls -A -- "$path")" ]; }
can_test_access=no
if [ "$user" != root ] && command -v setpriv >/dev/null; then
  uid=$(id -u -- "$user") gid=$(id -g -- "$user") groups=$(id -G -- "$user" | tr ' ' ,) can_test_access=yes
fi

# Check all paths with one process. The arguments that are not paths are ignored.
cache_private_dirs "$@"
while [ $# -ge 4 ]; do
  policy=$1 mode=$2 owner=$3 path=$4
  shift 4
  [ "$policy" != parent ] || [ ! -d "$path" ] || is_incomplete_directory || continue
  was_created=no create_missing=yes status=0
  enter_private_parent "$path" || status=$?
  create_missing=no
  case $policy,$status in
    inherited,29 | parent,29)
      if [ "$user" = root ]; then [ -d "$path" ] || fail_on_path 29; continue; fi
      # shellcheck disable=SC2086 # word splitting is intended
      { set_run_as "$user" && call_as "$run_as" durable_mkdir "$path" && $run_as chmod -- "$mode" "$path"; } || fail_on_path 29
      call_as "$run_as" sync_paths "$path/" || fail_on_path 29
      continue ;;
    inherited,0 | parent,0) policy=own ;;
    *,0) ;;
    *) fail_on_path $status ;;
  esac
  if [ ! -e "./$base_name" ]; then
    # Set the mode at creation, because a later run does not correct an existing shared directory.
    # shellcheck disable=SC2174 # -p is for bin-dir, which a concurrent release upload may create
    ( umask 022; mkdir -p -m "$mode" -- "./$base_name" )
    was_created=yes dirs_to_sync=$dirs_to_sync$newline$PWD/$newline$PWD/$base_name/
    echo "made $path"
  fi
  # Enter the directory before changing its owner and mode, so that renaming it cannot redirect the changes.
  { [ "$base_name" != . ] && [ -d "./$base_name" ] && cd -P "./$base_name"; } || fail_on_path 28
  [ "$policy" = own ] || check_cwd_private || fail_on_path $?
  if [ "$policy" = own ] || [ $was_created = yes ]; then
    owner_and_mode=$(stat -c '%U %a' -- .)
    [ "${owner_and_mode% *}" = "$owner" ] || { chown -- "$(owner_and_group "$owner")" .; report_change "owner of $path"; }
    [ "${owner_and_mode#* }" = "$mode" ] || { chmod -- "$mode" .; report_change "mode of $path"; }
  fi

  # Existing parents keep their mode, but the service user must be able to traverse them.
  if [ $can_test_access = yes ] && ! user_can_enter "$path"; then
    ancestor='' rest=${path#/}/
    while [ -n "$rest" ]; do
      ancestor=$ancestor/${rest%%/*} rest=${rest#*/}
      user_can_enter "$ancestor" || break
    done
    echo "$ancestor is $(stat -L -c '%A, owner %U' -- "$ancestor")" >&2
    exit 21
  fi
done
# shellcheck disable=SC2086 # one path a line
( set -f; IFS=$newline; sync_paths $dirs_to_sync )
