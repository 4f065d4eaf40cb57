# Prints a directory if it exists, or else its nearest existing parent. Prints an empty line for /.

folder=$1
while [ -n "$folder" ] && [ ! -d "$folder" ]; do folder=${folder%/*}; done
printf '%s\n' "$folder"
