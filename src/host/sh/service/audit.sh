# Writes a line to the host's journal. Argument: the line.

. lib/journal.sh
write_journal "$1"
