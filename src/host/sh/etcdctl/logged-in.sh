# Runs etcdctl with a login. The password is the first line of stdin, and reaches etcdctl in its environment:
# any user of the host could read an argument, and a password prompt would mix with etcdctl's output.
# Arguments: the user, `always` or `if-refused`, then the program and its arguments.
#
# A login goes through raft, so it fails on a learner and on a member without a quorum. `if-refused` tries the
# request without a login first, because such members may still answer it.

IFS= read -r password
user=$1 login_mode=$2
shift 2
if [ "$login_mode" = if-refused ]; then
  # The subshell exits with 99 if etcd demands a login.
  answer=$(
    { error_output=$("$@" 2>&1 >&3); } 3>&1
    status=$?
    case $error_output in *': user name '* | *': user not found'* | *': permission denied'*) exit 99 ;; esac
    [ -z "$error_output" ] || printf '%s\n' "$error_output" >&2
    exit "$status"
  )
  status=$?
  [ "$status" = 99 ] || { printf '%s\n' "$answer"; exit "$status"; }
fi
export ETCDCTL_USER="$user" ETCDCTL_PASSWORD="$password"
exec "$@"
