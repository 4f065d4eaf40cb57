# Runs a tool of a running etcd, such as its etcdctl, as etcd's user and inside etcd's container, if any.
# Arguments: etcd's PID, UID, GID, groups and container cgroups (or ''); the paths of CA, certificate and key
# (or ''); a private directory (or ''); then the program and its arguments. Without an etcd, PID is 0.
#
# With a directory, the program works in its subdirectory `scratch`. If the directory has a snapshot.db, the
# program can read it as descriptor 6. Otherwise the snapshot.db that the program writes is moved there.
# Exits with the status of the program, or with 126 if it cannot be run or has written no snapshot.

pid=$1 uid=$2 gid=$3 groups=$4 container=$5 ca=$6 cert=$7 key=$8 private_dir=$9
shift 9
. lib/member-permissions.sh
. lib/path-checks.sh
fail() { echo "Error: $1" >&2; exit 126; }
owner=$uid:$gid
# Close extra file descriptors and leave the working directory, so that the program inherits neither.
exec 3>&- 4>&- 5>&- 6>&- 7>&- 8>&- 9>&-
cd /

if [ -z "$container" ]; then
  # This sets `$as_member` to the command prefix that switches to etcd's user and groups.
  set_as_member
  # To verify a snapshot, the program runs as the reserved UID 65533, which may lack access to the directory
  # of the binary. In that case, open the binary here and execute it through file descriptor 7.
  # shellcheck disable=SC2086 # word splitting is intended
  if [ "$uid" = 65533 ] && [ "$pid" = 0 ] && [ -f "$1" ] && ! $as_member test -x "$1"; then
    exec 7<"$1"
    shift
    set -- /proc/self/fd/7 "$@"
  fi
  # shellcheck disable=SC2086 # word splitting is intended
  set -- $as_member "$@"
else
  [ "$(base64 -w0 2>/dev/null <"/proc/$pid/cgroup")" = "$container" ] || fail 'the container of etcd has stopped during this run'
  if [ "$uid" = 0 ]; then
    # The container runs etcd as root, but a program that entered the container as root would keep all of the
    # host's capabilities. So run the program as the reserved UID 65533, which has no account. That UID may be
    # unable to read etcd's TLS files, so pass copies of the CA, certificate and key as file descriptors 3 to
    # 5. The copies are in memory (/run), and are unlinked before anything is written to them.
    owner=65533:65533 fd=3
    for path in ${ca:+"$ca" "$cert" "$key"}; do
      # shellcheck disable=SC2094 # the copy is unlinked as soon as it is open
      { copy=$(mktemp /run/etcd-deploy-XXXXXXXX) && eval "exec $fd<\"\$copy\"" &&
        { rm -- "$copy" && read_as_member "$path"; } >"$copy" && chown 0:65533 /proc/self/fd/$fd &&
        chmod 0440 /proc/self/fd/$fd; } || fail "cannot read $path in the container of etcd"
      fd=$((fd + 1))
    done
  fi
  set -- setpriv --no-new-privs -- nsenter --target "$pid" --mount --pid --ipc --uts --net --root "--wd${private_dir:+=.}" \
    --setuid "${owner%:*}" --setgid "${owner#*:}" -- "$@"
  # Give the program a detached mount as its working directory, so that `..` cannot lead from the container to
  # the host's files.
  # shellcheck disable=SC2016 # the inner shell expands it
  [ -z "$private_dir" ] || set -- unshare --mount sh -c \
    'mount --make-rprivate / && mount -n --bind "$0" "$0" && cd "$0" && umount -n -l "$0" && exec "$@"' "$private_dir/scratch" "$@"
fi
[ -n "$private_dir" ] || exec "$@"

require_private "$private_dir"
snapshot=$private_dir/snapshot.db
# Do not use mkdir -p: it would recreate a private directory that was cleaned up after an interrupted run.
mkdir -- "$private_dir/scratch" 2>/dev/null
{ chown -- "$owner" "$private_dir/scratch" && cd -- "$private_dir/scratch"; } || fail "cannot create $private_dir/scratch"
[ ! -f "$snapshot" ] || exec "$@" 6<"$snapshot"
"$@" || exit
# Move the snapshot out of etcdctl's reach before checking its type and owner, so that it cannot be replaced
# after the check.
mv -T -- snapshot.db "$snapshot" && [ "$(stat -c '%F %h %u' -- "$snapshot")" = "regular file 1 ${owner%:*}" ] ||
  fail 'etcdctl wrote no snapshot'
chown 0:0 -- "$snapshot" && chmod 0644 -- "$snapshot"
