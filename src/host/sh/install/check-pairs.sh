# Checks that the staged keys and certificates can replace an adopted member's files. Changes none of them.
# Arguments: state directory, then etcd's PID, UID, GID, groups and container cgroups (or '').

state=$1 pid=$2 uid=$3 gid=$4 groups=$5 container=$6
. lib/member-change.sh
. lib/member-permissions.sh
. lib/adopted-pairs.sh

take_lock
# Replace only files that the service user can read. That user may be able to edit etcd's configuration, and
# must not make root replace another user's key.
check_file() {
  member_read "$1" >/dev/null 2>&1 || stop 1 "the member cannot read $1"
  link_old "$1" "$2"
}
check_pair() { check_file "$key" key && check_file "$crt" crt; }
each_pair "$state/next/pairs" check_pair || exit 21
