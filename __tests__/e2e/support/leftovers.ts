/** Prints the leftovers in a host's state directory. The outcome and the record of data moves may stay. */
export const LIST_STATE_LEFTOVERS =
  'ls -A /var/lib/etcd-deploy/etcd 2>/dev/null | grep -vx -e outcome -e data-folders'
