# Keeps a temporary directory while heartbeats arrive on stdin.
# Arguments: seconds without a heartbeat until it is deleted, the directory, its mode, and the directory of the
# markers (lib/marked-directory.sh).

. lib/scratch-folder.sh

open_scratch "$2" "$3" "$4"
hold_scratch "$1"
