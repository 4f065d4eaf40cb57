# Runs etcdctl or etcdutl with a time limit. Arguments: seconds, then the program and its arguments.

# This sets `$clean_env`, a command prefix that drops the inherited environment.
. lib/etcdctl-environment.sh
seconds=$1
shift
# shellcheck disable=SC2086 # word splitting is intended
exec $clean_env timeout -k 1 "$seconds" "$@"
