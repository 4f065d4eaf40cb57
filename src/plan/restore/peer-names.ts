/** A restore starts all members at once, so `--peer-cert-allowed-cn` can change with their certificates. */
import type { Desired } from '../../cluster/desired.js'
import { clusterPolicy } from '../../cluster/layout-policy.js'
import type { Observed } from '../../cluster/observed.js'
import { admitsName, ALLOWED_CN, allowedCnValue, commonNameIn } from '../../etcd/settings/peer-names.js'
import { quoteArgument } from '../../etcd/unit/parse-unit.js'
import { settingsFromUnit } from '../../etcd/unit/read-unit.js'
import { peerNameOn, peerNameFindings, multipleCnFindings } from '../certificates/common-name.js'
import type { Finding } from '../plan.js'
import type { RestoredHost } from './hosts.js'

/**
 * Updates each unit to allow the CNs that the restored members will have. Nothing else in a unit changes,
 * because a restore often lacks the `etcd-args` that the unit was written with.
 */
export const withPeerNamesAllowed = (
  desired: Desired,
  hosts: readonly RestoredHost[],
): readonly RestoredHost[] => {
  if (!clusterPolicy(desired).setsAllFlags) return hosts
  const names = hosts.map(({ host, differences }) =>
    differences.some(({ aspect }) => aspect === 'certificate')
      ? commonNameIn(desired.certificates.subject)
      : (peerNameOn(host) ?? ''),
  )
  const flag = (value: string): string => quoteArgument(`--${ALLOWED_CN}=${value}`)
  return hosts.map((restored) => {
    const { member, unit, differences } = restored
    const allowed = settingsFromUnit(unit).value(ALLOWED_CN)
    if (names.every((name) => admitsName(allowed, name))) return restored
    const detail = `its unit differs: --${ALLOWED_CN}: ${allowed} -> ${allowedCnValue(names)}`
    return {
      ...restored,
      unit: unit.replace(flag(allowed), () => flag(allowedCnValue(names))),
      differences: [...differences, { member: member.name, aspect: 'unit', fixedBy: 'start', detail }],
    }
  })
}

/** Checks the names in the units that `withPeerNamesAllowed` may rewrite. */
export const restoredPeerNameFindings = (desired: Desired, observed: Observed): readonly Finding[] =>
  clusterPolicy(desired).setsAllFlags
    ? [...peerNameFindings(desired, observed), ...multipleCnFindings(desired, desired)]
    : []
