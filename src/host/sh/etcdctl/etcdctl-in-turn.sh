# Runs the first command and, if it succeeds, the others in parallel. Prints a row for each.
# Arguments: etcdctl commands (lib/ask-etcdctl.sh).

. lib/ask-etcdctl.sh
ask_first "$@" || exit 0
shift $((2 + $2))
ask_all "$@"
