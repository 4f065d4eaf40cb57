# Writes or deletes the marker file of a member whose step in a rolling operation is unfinished.
# Arguments: the text of the file, or '' to delete it, then its paths.

. lib/path-checks.sh
. lib/durable.sh
. lib/state-directory.sh
text=$1
shift

for file; do
  if [ -n "$text" ]; then own_state "${file%/*}" && printf '%s\n' "$text" | durable_write "$file" || exit 23
  elif [ -d "${file%/*}" ]; then guard "${file%/*}" && durable_remove "$file" "$file.part" || exit 23
  fi
done
