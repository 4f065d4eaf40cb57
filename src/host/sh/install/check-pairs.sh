# Checks that the uploaded keys and certificates can replace those of a member that another tool installed.
# Changes none of them, and exits with 21 if they cannot.
# Arguments: state directory, then etcd's PID, UID, GID, groups and container cgroups (or '').
# The uploaded file `next/pairs` lists the pairs, and `each_key_pair` sets `$key` and `$crt` to their paths.

state_dir=$1 pid=$2 uid=$3 gid=$4 groups=$5 container=$6
. lib/member-change.sh
. lib/member-permissions.sh
. lib/adopted-pairs.sh

lock_state_dir
# Replace only files that the service user can read. That user may be able to edit etcd's configuration, and
# must not make root replace another user's key.
check_file() {
  read_as_member "$1" >/dev/null 2>&1 || fail 1 "the member cannot read $1"
  # Hard-link the file into a private directory, as the replacement will. This also checks its kind of PEM.
  link_into_work_dir "$1" "$2"
}
check_pair() { check_file "$key" key && check_file "$crt" crt; }
each_key_pair "$state_dir/next/pairs" check_pair || exit 21
