# Prints a directory if it exists, or else its nearest parent that does. The root is an empty line.

folder=$1
while [ -n "$folder" ] && [ ! -d "$folder" ]; do folder=${folder%/*}; done
printf '%s\n' "$folder"
