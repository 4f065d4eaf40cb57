# Creates a temporary directory, prints `ready`, and deletes the directory once heartbeats on stdin stop.
# Arguments: heartbeat timeout in seconds, path, mode, and the marker directory (lib/marked-directory.sh).

. lib/scratch-directory.sh

create_scratch_dir "$2" "$3" "$4"
wait_while_heartbeats "$1"
