# Writes a line to the host's journal. Argument: the line.

. lib/journal.sh
journal "$1"
