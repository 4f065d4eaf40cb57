# Keeps a temporary directory while heartbeats arrive on stdin.
# Arguments: seconds without a heartbeat until it is deleted, the directory, its mode.

. lib/scratch-folder.sh

open_scratch "$2" "$3"
hold_scratch "$1"
