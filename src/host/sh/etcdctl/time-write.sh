# Times one write of `etcdctl txn --interactive`, without its start, connection set-up and login.
# Arguments: the request, seconds, then the program and its arguments. A line on stdin is the password. Prints
# the time before and after the write, in nanoseconds, and exits with the status of etcdctl. Exits with 22 if
# it cannot create a pipe.
#
# etcdctl connects before it prompts for the three parts of a transaction, and sends it at the last empty line
# (etcdctl/ctlv3/command/txn_command.go).

# This sets `$clean_env`, a command prefix that drops the inherited environment.
. lib/etcdctl-environment.sh
request=$1 seconds=$2
shift 2
IFS= read -r password || :

directory=$(mktemp -d /run/etcd-deploy-XXXXXXXX 2>/dev/null || mktemp -d) || exit 22
mkfifo "$directory/input" && exec 3<>"$directory/input"
status=$?
rm -f -- "$directory/input" && rmdir -- "$directory"
[ "$status" = 0 ] || exit 22
[ -z "$password" ] || printf '%s\n' "$password" >&3
printf '\n%s\n\n' "$request" >&3

# Starting date takes as long as a write, so a single date process prints the time for each input line. Ubuntu
# with uutils installs GNU date as gnudate.
date_program=$(command -v gnudate || echo date)
exec 4>&1
status=$(
  {
    {
      # shellcheck disable=SC2086 # word splitting is intended
      $clean_env timeout -k 1 "$seconds" "$@" <&3 3<&- 4>&- 5>&-
      echo "$?" >&5
    } | {
      read -r _ && read -r _ && read -r _ || exit
      # Wait briefly before timing the write, because etcdctl's TLS handshake may still be running.
      sleep 0.1
      echo now
      echo >&3
      read -r _ && echo now
      while read -r _; do :; done
    } | "$date_program" -u -f - +%s%N >&4
  } 5>&1
)
exit "$status"
