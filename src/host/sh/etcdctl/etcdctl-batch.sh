# Runs the first etcdctl command and, if it succeeds, the others in parallel. Prints a row `etcdctl STATUS
# STDOUT STDERR` for each, with both outputs in base64. A line on stdin is the password.
# Arguments: for each command a timeout in seconds, an argument count, and the arguments.

. lib/etcdctl-batch.sh
run_first_etcdctl "$@" || exit 0
shift $((2 + $2))
run_all_etcdctl "$@"
