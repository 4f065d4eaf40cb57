# Prints the files that are missing and, if any is, the unit. Only root can write the unit, whereas any user
# can fake the command line of a process.
# Arguments: unit, files.

unit=$1 missing=
shift
for file; do [ -f "$file" ] || { printf 'missing\t%s\n' "$file" && missing=yes; }; done
[ -n "$missing" ] && [ -f "$unit" ] || exit 0
. lib/coded.sh
printf 'unit\t'
coded 262144 "$unit"
