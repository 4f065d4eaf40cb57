/*
 * etcd's initial check for corruption. A member asks each peer in turn for a hash, after it has opened its
 * peer port and before it answers there (server/embed/etcd.go, StartEtcd). So members that start together
 * wait for each other, one request timeout for each peer. kubespray enables the check.
 */
import { type Desired, requestedFlagValues } from '../../cluster/desired.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import { unitSettings } from './settings.js'

/** Checks whether a boolean setting has a value that Go does not parse as false (strconv.ParseBool). */
const isSetAndNotFalse = (value: string | undefined): boolean =>
  value !== undefined && !/^(?:0|f|false)$/i.test(value)

/**
 * Checks whether the inputs or any host's unit turn on etcd's check for corruption at the next start, by flag
 * or by feature gate. One unit is enough, because a host without one gets the settings of another.
 */
export const runsInitialCorruptCheck = (
  { etcd }: Pick<Desired, 'etcd'>,
  hosts: readonly HostObserved[],
): boolean => {
  const valuesOf = (flag: string): readonly (string | undefined)[] => [
    ...hosts.map((host) => unitSettings(host)?.get(flag).value),
    ...requestedFlagValues(etcd, flag),
  ]
  return (
    valuesOf('experimental-initial-corrupt-check').some(isSetAndNotFalse) ||
    valuesOf('feature-gates').some((gates = '') =>
      isSetAndNotFalse(/\bInitialCorruptCheck=(\w+)/.exec(gates)?.[1]),
    )
  )
}
