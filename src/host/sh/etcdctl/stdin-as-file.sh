# Runs a program whose stdin it can open again as /proc/self/fd/0, as any user: etcdctl reads a key several
# times. The file is in memory, and loses its name before it is filled.
# Arguments: the program and its arguments.

file=$(mktemp /run/etcd-deploy-XXXXXXXX) && exec 3<"$file" && rm -- "$file" &&
  cat >/proc/self/fd/3 && chmod 0444 /proc/self/fd/3 || exit 126
exec "$@" <&3 3<&-
