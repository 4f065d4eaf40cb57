/** A restore starts all members at once, so the names that they admit can change with their certificates. */
import type { Desired } from '../../cluster/desired.js'
import { admitsName, ALLOWED_CN, allowing, commonNameIn } from '../../etcd/settings/peer-names.js'
import { quoteArgument } from '../../etcd/unit/parse-unit.js'
import { settingsIn } from '../../etcd/unit/read-unit.js'
import { peerNameOn } from '../certificates/common-name.js'
import type { RestoredHost } from './hosts.js'

/**
 * Returns the hosts with units whose peer port admits the names that the restored members will have. Nothing
 * else in a unit changes, because a restore often lacks the `etcd-args` that it was written with.
 */
export const withNamesAdmitted = (
  { certificates, layouts }: Desired,
  hosts: readonly RestoredHost[],
): readonly RestoredHost[] => {
  if (layouts) return hosts
  const names = hosts.map(({ host, differences }) =>
    differences.some(({ aspect }) => aspect === 'certificate')
      ? commonNameIn(certificates.subject)
      : (peerNameOn(host) ?? ''),
  )
  const flag = (value: string): string => quoteArgument(`--${ALLOWED_CN}=${value}`)
  return hosts.map((restored) => {
    const { member, unit, differences } = restored
    const allowed = settingsIn(unit).value(ALLOWED_CN)
    if (names.every((name) => admitsName(allowed, name))) return restored
    const detail = `its unit differs: --${ALLOWED_CN}: ${allowed} -> ${allowing(names)}`
    return {
      ...restored,
      unit: unit.replace(flag(allowed), () => flag(allowing(names))),
      differences: [...differences, { member: member.name, aspect: 'unit', removedBy: 'start', detail }],
    }
  })
}
