# Keeps a temporary directory while heartbeats arrive on stdin.
# Arguments: seconds without a heartbeat until the temporary directory is deleted, its path, its mode, and the
# directory for the symlinks that let later runs find leftover temporary files (lib/marked-directory.sh).

. lib/scratch-directory.sh

open_scratch "$2" "$3" "$4"
hold_scratch "$1"
