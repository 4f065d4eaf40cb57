# Runs batches of etcdctl commands. Each command is passed as a timeout in seconds, an argument count, and the
# arguments, and prints the row `etcdctl STATUS STDOUT STDERR`, with both outputs in base64.
# The first line of stdin is the etcd user's password, if any. Each command receives it on its own stdin.

. lib/etcdctl-environment.sh

IFS= read -r password || :
print_password() { printf '%s\n' "$password"; }

# Runs the first command of a batch, prints its row, and returns its status. Sets `$error_output` to its
# stderr. `$argument_refs` becomes `"${1}" "${2}" ...`, so that eval passes only this command's arguments.
run_first_etcdctl() {
  seconds=$1 count=$2 argument_refs='' index=0
  shift 2
  while [ "$index" -lt "$count" ]; do
    index=$((index + 1))
    # shellcheck disable=SC2016 # eval expands it
    argument_refs=$argument_refs' "${'$index'}"'
  done
  {
    error_output=$(
      {
        ctl_output=$(eval "${password:+print_password |} exec $clean_env timeout -k 1 $seconds $argument_refs" 2>&3)
        status=$?
        { printf 'etcdctl\t%s\t' "$status"; printf '%s' "$ctl_output" | base64 -w0; printf '\t'; } >&4
        exit "$status"
      } 3>&1
    )
    status=$?
  } 4>&1
  [ -z "$error_output" ] || printf '%s' "$error_output" | base64 -w0
  echo
  return "$status"
}

# Runs all commands in parallel, because starting etcdctl takes longer than the request. Rows stay in order.
run_all_etcdctl() {
  [ $# -gt 0 ] || return 0
  [ $# -gt $((2 + $2)) ] || { run_first_etcdctl "$@"; return 0; }
  run_first_etcdctl "$@" | {
    shift $((2 + $2))
    rows=$(run_all_etcdctl "$@")
    cat
    [ -z "$rows" ] || printf '%s\n' "$rows"
  }
}
