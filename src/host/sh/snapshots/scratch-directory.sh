# Creates a temporary directory, prints `ready`, and deletes the directory once heartbeats on stdin stop.
# Arguments: heartbeat timeout in seconds, path, mode, and MARKER-DIR. Exits with 23 if the creation fails.
# MARKER-DIR holds a symlink to each directory with temporary files, so that later runs can find leftovers.

. lib/scratch-directory.sh

create_scratch_dir "$2" "$3" "$4"
wait_while_heartbeats "$1"
