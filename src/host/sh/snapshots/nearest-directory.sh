# Prints the given directory if it exists, or else its nearest existing parent (an empty line for /).

directory=$1
while [ -n "$directory" ] && [ ! -d "$directory" ]; do directory=${directory%/*}; done
printf '%s\n' "$directory"
