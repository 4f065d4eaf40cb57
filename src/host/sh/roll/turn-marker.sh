# Writes or deletes the marker file `turn`, which tells later runs that a rolling operation has not finished
# with a member. Arguments: the text of the file, or '' to delete it, then its paths.
# Exits with 23 if a file cannot be written or deleted.

. lib/path-checks.sh
. lib/durable.sh
. lib/state-directory.sh
text=$1
shift

for file; do
  if [ -n "$text" ]; then make_state_dir "${file%/*}" && printf '%s\n' "$text" | durable_write "$file" || exit 23
  elif [ -d "${file%/*}" ]; then require_private "${file%/*}" && durable_remove "$file" "$file.part" || exit 23
  fi
done
