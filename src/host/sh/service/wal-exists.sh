# Prints `there` if a member's WAL directory exists, and otherwise `gone`. Argument: its path.

if [ -e "$1" ]; then echo there; else echo gone; fi
