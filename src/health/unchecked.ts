import { groupBy } from '../cluster/group-by.js'
import type { HealthFinding } from './finding.js'
import type { CheckedMember, UncheckedPart } from './rule.js'

/**
 * Returns a warning for each member, and for the cluster, where a read failed unexpectedly. Members that
 * already have an error are skipped, because that error is usually why the read failed.
 */
export const uncheckedWarnings = (
  parts: readonly UncheckedPart[],
  errors: readonly HealthFinding[],
): readonly HealthFinding[] => {
  const hasError = ({ name, health }: CheckedMember): boolean =>
    health.down || errors.some(({ members }) => members.includes(name))
  const unexplained = parts.flatMap(({ subject, unexpected }) => {
    if (unexpected === undefined) return []
    const { members, reason } = unexpected
    const names = members.filter((member) => !hasError(member)).map(({ name }) => name)
    // An empty name stands for the whole cluster, which gets a warning only if there is no error at all.
    const isAboutCluster = members.length === 0 && errors.length === 0
    return (isAboutCluster ? [''] : names).map((name) => ({ name, subject, reason }))
  })
  return groupBy(unexplained, ({ name }) => name).map((group) => {
    const { name } = group[0]
    return {
      kind: 'unchecked',
      severity: 'warning',
      members: name === '' ? [] : [name],
      cause: `${name || 'the cluster'} could not be checked completely`,
      evidence: [...new Set(group.map(({ reason }) => reason))].join('; '),
      next: `check the SSH login to ${name === '' ? 'the hosts' : 'that host'}, the load and the disks there, and run again; until then, the rules that are listed as not checked detect nothing`,
    }
  })
}
