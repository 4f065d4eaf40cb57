/*
 * etcd's initial check for corruption. A member asks each peer in turn for a hash, after it has opened its
 * peer port and before it answers there (server/embed/etcd.go, StartEtcd). So members that start together
 * wait for each other, one request timeout for each peer. kubespray switches the check on.
 */
import type { Desired } from '../cluster/desired.js'
import type { HostObserved } from '../cluster/observed-host.js'
import { unitSettings } from './settings.js'

/** Go's words for false (strconv.ParseBool). */
const isOn = (value: string | undefined): boolean => value !== undefined && !/^(?:0|f|false)$/i.test(value)

/** Checks whether a member runs the check at its next start, by its unit or by `etcd-args`. */
export const checksAtStart = ({ etcd }: Pick<Desired, 'etcd'>, host: HostObserved): boolean => {
  const settings = unitSettings(host)
  const valuesOf = (flag: string): readonly (string | undefined)[] => [
    settings?.get(flag).value,
    etcd.args.findLast(({ name }) => name === flag)?.value,
  ]
  return (
    valuesOf('experimental-initial-corrupt-check').some(isOn) ||
    valuesOf('feature-gates').some((gates = '') => isOn(/\bInitialCorruptCheck=(\w+)/.exec(gates)?.[1]))
  )
}
