# `print_base64 LIMIT PATH` prints at most LIMIT bytes of a file in base64, and ends the line.

print_base64() { head -c "$1" -- "$2" | base64 -w0; echo; }
