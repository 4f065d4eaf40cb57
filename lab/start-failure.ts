/** A setting that passes every check of a plan, but makes etcd exit before it opens its data. */
export const FAILS_AT_START = {
  // etcd 3.4 can write a log file only with zap. Outside /proc, systemd would fail first, on ReadWritePaths=.
  'etcd-args': '--logger=zap\n--log-outputs=stderr,/proc/nonexistent/etcd.log',
} as const

/** What every release of etcd reports for FAILS_AT_START. */
export const START_FAILURE = /open \/proc\/nonexistent\/etcd\.log: no such file or directory/
