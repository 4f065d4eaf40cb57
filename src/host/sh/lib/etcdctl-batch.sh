# Runs batches of etcdctl commands. Each is passed as a timeout in seconds, an argument count, and the
# arguments.
# Each prints the row `etcdctl STATUS STDOUT STDERR`, with texts in base64.
# A line on stdin is the etcd user's password, and each command gets it as its stdin.

. lib/etcdctl-environment.sh

IFS= read -r password || :
say_password() { printf '%s\n' "$password"; }

# Runs the first etcdctl command in its arguments, prints its row, and returns its status.
ask_first() {
  seconds=$1 count=$2 words='' at=0
  shift 2
  while [ "$at" -lt "$count" ]; do
    at=$((at + 1))
    # shellcheck disable=SC2016 # eval is to expand it
    words=$words' "${'$at'}"'
  done
  {
    complaint=$(
      {
        ctl_output=$(eval "${password:+say_password |} exec $with_environment timeout -k 1 $seconds $words" 2>&3)
        status=$?
        { printf 'etcdctl\t%s\t' "$status"; printf '%s' "$ctl_output" | base64 -w0; printf '\t'; } >&4
        exit "$status"
      } 3>&1
    )
    status=$?
  } 4>&1
  [ -z "$complaint" ] || printf '%s' "$complaint" | base64 -w0
  echo
  return "$status"
}

# Runs all commands in parallel, because starting etcdctl takes longer than the request. Rows stay in order.
ask_all() {
  [ $# -gt 0 ] || return 0
  [ $# -gt $((2 + $2)) ] || { ask_first "$@"; return 0; }
  ask_first "$@" | {
    shift $((2 + $2))
    rows=$(ask_all "$@")
    cat
    [ -z "$rows" ] || printf '%s\n' "$rows"
  }
}
