# Validates flags with `etcd --version`, which parses all of them first. Arguments: the binary, its flags.

. lib/unprivileged.sh
# This sets `$allow_arm64`, a variable assignment that etcd 3.4 needs on arm64.
. lib/unsupported-arch.sh
binary=$1
shift
run_as=unprivileged
is_readable_unprivileged "$binary" || run_as=''
$run_as env -i PATH="$PATH" "$allow_arm64" timeout 20 "$binary" "$@" --version </dev/null
