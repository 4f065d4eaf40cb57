# Measures disk sync latency: writes 8 KiB blocks to a test file and syncs each, as etcd does with its WAL.
# Prints dd's report of each write, which includes its duration.
# Arguments: service user, directory to test, number of writes, timeout in seconds, `adopted` if another tool
# installed the member (or ''), and the marker directory. While the test file exists, `mark_directory` keeps a
# symlink to the tested directory there, so that a later run can find the file after a power loss.
# Exit codes: 21 the host cannot switch users, 28 the directory is missing, 29 a non-root user could redirect
# its path. A timeout is not an error: the writes so far are the result.
#
# The writes run as the service user, so that a symlink in the tested directory cannot lead to root's files.
# dd's times exclude opening the test file. No program may open the test file through /proc with O_CREAT,
# because SELinux logs that as a denial.

. lib/path-checks.sh
. lib/durable.sh
. lib/user-owned-paths.sh
. lib/as-user.sh
. lib/marked-directory.sh

# This sets `$run_as`, the command prefix that switches to the service user.
set_run_as "$1" || { echo 'the host has neither setpriv nor runuser' >&2; exit 21; }
# Both functions leave the tested directory at `./$base_name`. For status 29, fail_not_private exits with 29.
if [ -n "${5-}" ]; then enter_parent_no_symlinks "$2/."; else enter_private_parent "$2"; fi || { [ $? -ne 29 ] || fail_not_private; exit 28; }
cd -P "./$base_name" || exit 28
# On ext4, XFS, overlayfs and tmpfs, unlink the test file at once, so that a power loss leaves nothing behind.
# Elsewhere keep it, because btrfs and ZFS do not sync unlinked files. The next deploy removes leftovers.
file=./.etcd-deploy-sync directory=$2 marker_dir=
case $(stat -f -c %T .) in ext* | xfs | overlay* | tmpfs) unlink_command='rm' ;; *) unlink_command=: marker_dir=${6-} ;; esac
clean_up() { durable_remove "$file" && unmark_directory "$directory"; }
trap 'clean_up; exit 143' HUP INT TERM
clean_up
mark_directory "$directory"
# In the inner shell, $1 is the test file, $2 the number of writes, and $3 is `rm` or the no-op `:`.
# shellcheck disable=SC2016,SC2086 # expanded by that shell; word splitting is intended
timeout "$4" $run_as sh -c '
  exec 3>"$1"
  $3 "$1"
  # Preallocate the test file, as etcd does with its WAL.
  { fallocate -n -l $(($2 * 8192)) /proc/self/fd/3 && truncate -c -s $(($2 * 8192)) /proc/self/fd/3; } 2>/dev/null
  at=0
  while [ $at -lt "$2" ]; do
    dd if=/dev/zero of=/proc/self/fd/3 bs=8192 count=1 seek=$at conv=nocreat,notrunc oflag=dsync || exit
    at=$((at + 1))
  done
' sh "$file" "$3" "$unlink_command" </dev/null 2>&1
status=$?
clean_up
[ $status -eq 124 ] || exit $status
