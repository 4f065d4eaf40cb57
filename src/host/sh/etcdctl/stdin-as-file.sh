# Runs a program with a stdin that any user can reopen as /proc/self/fd/0, because etcdctl reads a key file
# several times. The file is in memory, and is unlinked before it is written.
# Arguments: the program and its arguments.
# Exits with 126 if the file cannot be created.

# shellcheck disable=SC2094 # the file is unlinked as soon as it is open
file=$(mktemp /run/etcd-deploy-XXXXXXXX) && exec 3<"$file" &&
  { rm -- "$file" && cat; } >"$file" && chmod 0444 /proc/self/fd/3 || exit 126
exec "$@" <&3 3<&-
