# Has etcd parse flags: it reads all of them before it prints its version. Arguments: the binary, its flags.

. lib/unprivileged.sh
. lib/any-machine.sh
binary=$1
shift
as=unprivileged
nobody_reads "$binary" || as=''
$as env -i PATH="$PATH" "$any_machine" timeout 20 "$binary" "$@" --version </dev/null
