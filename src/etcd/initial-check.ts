/*
 * etcd's initial check for corruption. A member asks each peer in turn for a hash, after it has opened its
 * peer port and before it answers there (server/embed/etcd.go, StartEtcd). So members that start together
 * wait for each other, one request timeout for each peer. kubespray switches the check on.
 */
import type { Desired } from '../cluster/desired.js'
import type { HostObserved } from '../cluster/observed-host.js'
import { unitSettings } from './settings.js'

/** Checks whether a boolean setting has a value other than Go's words for false (strconv.ParseBool). */
const isSetAndNotFalse = (value: string | undefined): boolean =>
  value !== undefined && !/^(?:0|f|false)$/i.test(value)

/**
 * Checks whether a member's unit or `etcd-args` turns on etcd's check for corruption at its next start, by
 * flag or by feature gate.
 */
export const runsInitialCorruptCheck = ({ etcd }: Pick<Desired, 'etcd'>, host: HostObserved): boolean => {
  const settings = unitSettings(host)
  const valuesOf = (flag: string): readonly (string | undefined)[] => [
    settings?.get(flag).value,
    etcd.args.findLast(({ name }) => name === flag)?.value,
  ]
  return (
    valuesOf('experimental-initial-corrupt-check').some(isSetAndNotFalse) ||
    valuesOf('feature-gates').some((gates = '') =>
      isSetAndNotFalse(/\bInitialCorruptCheck=(\w+)/.exec(gates)?.[1]),
    )
  )
}
