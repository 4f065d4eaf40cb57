/** Adds advice to a plan about running members that another operation must fix. */
import type { Desired } from '../../cluster/desired.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import { findingAsMessage, blocked } from '../blocked.js'
import { deletedDataFindings } from '../checks/database.js'
import { remedyForFrozen, describeFrozen, frozenHosts } from '../checks/frozen.js'
import { CERTIFICATE_UNUSABLE, hasUnusableCertificate } from '../checks/links.js'
import { withSubject } from '../findings.js'
import { aboutMembers, type Finding, type Plan, subjectName } from '../plan.js'
import { membersIn } from '../stage.js'

/** The findings that report a member as down without knowing the cause. */
const DOWN_KINDS = ['member-down', 'no-quorum', 'restart-while-member-down', 'renewal-while-member-down']

/**
 * Reports frozen members (suspended, or running without answering) and deleted data files. A deploy without
 * changes is refused if its health check is certain to fail. Other deploys only get warnings: they may repair
 * another member, and a member that seems hung may answer again within `health-timeout`.
 */
export const withStuckMembers = (plan: Plan, desired: Desired, observed: Observed, now: Date): Plan => {
  if (plan.kind === 'blocked')
    return {
      ...plan,
      findings: plan.findings.map((finding) => withFrozenCause(finding, desired, observed, now)),
    }
  if (desired.operation !== 'deploy' && desired.operation !== 'backup') return plan
  const handled = membersIn(plan.stages, 'roll', 'certificates', 'take-out', 'remove', 'disband')
  const isUnhandled = ({ member }: HostObserved): boolean => !handled.includes(member)
  const frozen = desired.operation === 'deploy' ? frozenHosts(observed).filter(isUnhandled) : []
  const deleted = observed.hosts
    .filter(isUnhandled)
    .flatMap((host) => withSubject(aboutMembers(host.member), deletedDataFindings(desired, observed, host)))
  const findings = [...frozen.map((host) => frozenMemberFinding(desired, observed, host)), ...deleted]
  if (findings.length === 0) return plan
  const willFailCheck = deleted.length > 0 || frozen.some(({ process }) => process?.suspended)
  return plan.stages.length === 0 && willFailCheck
    ? blocked('the cluster matches the inputs, but has a problem that deploy does not fix', { findings })
    : { ...plan, warnings: [...(plan.warnings ?? []), ...findings.map(findingAsMessage)] }
}

const frozenMemberFinding = (desired: Desired, observed: Observed, host: HostObserved): Finding => ({
  kind: 'member-down',
  about: aboutMembers(host.member),
  problem: describeFrozen(host),
  ...remedyForFrozen(desired, observed, host),
  down: true,
})

const withFrozenCause = (finding: Finding, desired: Desired, observed: Observed, now: Date): Finding => {
  const host = frozenHosts(observed).find(({ member }) => member === subjectName(finding.about))
  if (host === undefined || !DOWN_KINDS.includes(finding.kind)) return finding
  // A member that rejects the etcdctl on its host only seems hung, and could not rejoin after a restart.
  if (!host.process?.suspended && hasUnusableCertificate(host, observed.hosts, now)) {
    const { problem, next, advice } = CERTIFICATE_UNUSABLE
    return { ...finding, problem: `${finding.problem}; ${problem}`, next, advice }
  }
  const problem = host.process?.suspended ? `${finding.problem}; ${describeFrozen(host)}` : finding.problem
  return { ...finding, problem, ...remedyForFrozen(desired, observed, host) }
}
