# Validates flags with `etcd --version`, which parses all of them first. Arguments: the binary, its flags.

. lib/unprivileged.sh
. lib/unsupported-arch.sh
binary=$1
shift
as=unprivileged
nobody_reads "$binary" || as=''
$as env -i PATH="$PATH" "$any_machine" timeout 20 "$binary" "$@" --version </dev/null
