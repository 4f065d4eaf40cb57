# Prints `there` or `gone`. Argument: a member's WAL directory.

if [ -e "$1" ]; then echo there; else echo gone; fi
