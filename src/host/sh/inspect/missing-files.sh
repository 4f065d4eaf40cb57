# Prints `missing PATH` for each given file that does not exist, and `unit BASE64` with the text of the unit.
# The unit shows reliably how etcd is configured, whereas any user can fake the command line of a process.
# Arguments: the path of the unit, then the files.

unit=$1
shift
for file; do [ -f "$file" ] || printf 'missing\t%s\n' "$file"; done
[ -f "$unit" ] || exit 0
. lib/base64-file.sh
printf 'unit\t'
print_base64 262144 "$unit"
