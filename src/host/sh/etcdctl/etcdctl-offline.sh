# Runs a tool on a stopped member's database. Exits with 21 if an etcd has it locked, because the tool would
# wait for that etcd to exit.
# Arguments: the database, seconds, then the program and its arguments.

# This sets `$clean_env`, a command prefix that drops the inherited environment.
. lib/etcdctl-environment.sh
database=$1 seconds=$2
shift 2
exec 8<"$database"
flock -s -n 8 || { echo "a process has $database open" >&2; exit 21; }
# shellcheck disable=SC2086 # word splitting is intended
exec $clean_env timeout -k 1 "$seconds" "$@"
