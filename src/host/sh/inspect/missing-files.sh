# Prints which of the given files are missing, and the text of the unit. The unit shows reliably how etcd is
# configured, whereas any user can fake the command line of a process.
# Arguments: unit, files.

unit=$1
shift
for file; do [ -f "$file" ] || printf 'missing\t%s\n' "$file"; done
[ -f "$unit" ] || exit 0
. lib/base64-file.sh
printf 'unit\t'
coded 262144 "$unit"
