# Arguments: the service user, then CLAIM MODE OWNER PATH for each directory, parents first. CLAIM is `own` (brought to its mode and
# owner) or `shared` (made where it is missing, else left as it is: others use it too). Prints a line for each change.

set -e
user=$1
shift
. lib/private-way.sh

stop() { [ "$1" -ne 29 ] || not_private; echo "cannot create $path: it, or one of its parents, is not a directory" >&2; exit "$1"; }
say() { [ $made = yes ] || echo "$1"; }
reaches() { setpriv --reuid="$id" --regid="$group" --init-groups test -x "$1" 2>/dev/null; }
can_check=no
if [ "$user" != root ] && command -v setpriv >/dev/null; then
  id=$(id -u -- "$user") group=$(id -g -- "$user") can_check=yes
fi

# Words that are no paths are on no way.
ahead "$@"
while [ $# -ge 4 ]; do
  claim=$1 mode=$2 owner=$3 path=$4
  shift 4
  made=no making=yes
  approach "$path" || stop $?
  making=no
  if [ ! -e "./$last" ]; then
    # Closed until it has its owner.
    mkdir -m 0700 -- "./$last"
    made=yes
    echo "made $path"
  fi
  # From here on this directory is worked on, whatever has its name.
  { [ "$last" != . ] && [ -d "./$last" ] && cd -P "./$last"; } || stop 28
  [ "$claim" = own ] || private || stop $?
  if [ "$claim" = own ] || [ $made = yes ]; then
    now=$(stat -c '%U %a' -- .)
    [ "${now% *}" = "$owner" ] || { chown -- "$owner:" .; say "owner of $path"; }
    [ "${now#* }" = "$mode" ] || { chmod -- "$mode" .; say "mode of $path"; }
  fi

  # What was there before keeps its mode, and the service has to get through it all the same.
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
