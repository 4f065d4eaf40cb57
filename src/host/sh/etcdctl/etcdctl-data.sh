# Runs etcdctl with this script's stdin, and truncates long output.
# Arguments: maximum bytes to print, timeout in seconds, then the program and its arguments.

# This sets `$clean_env`, a command prefix that drops the inherited environment.
. lib/etcdctl-environment.sh
max_bytes=$1 seconds=$2
shift 2
{
  # shellcheck disable=SC2086 # word splitting is intended
  status=$({ { $clean_env timeout -k 1 "$seconds" "$@" 3>&- 4>&-; echo $? >&3; } | head -c "$max_bytes" >&4; } 3>&1)
} 4>&1
case $status in 124 | 125) echo "Error: no answer within $seconds s" >&2 ;; esac
exit "$status"
