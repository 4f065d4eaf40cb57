# Checks that the staged pairs of another tool's member can replace its files. Changes none of them.
# Arguments: state folder, then the five values of lib/member-rights.sh.

state=$1 pid=$2 uid=$3 gid=$4 groups=$5 container=$6
. lib/roll.sh
. lib/member-rights.sh
. lib/their-pairs.sh

take_lock
# The member's user may be able to edit its settings, and must not have root replace the key of somebody else.
check_file() {
  member_read "$1" >/dev/null 2>&1 || stop 1 "the member cannot read $1"
  link_old "$1" "$2"
}
check_pair() { check_file "$key" key && check_file "$crt" crt; }
each_pair "$state/next/pairs" check_pair || exit 21
