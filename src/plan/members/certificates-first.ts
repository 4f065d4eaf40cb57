/** Steps that only renew certificates, without a restart, because the member list cannot change before. */
import { type Desired, stayingAndLeavingMembers } from '../../cluster/desired.js'
import type { Member } from '../../cluster/member.js'
import type { Observed } from '../../cluster/observed.js'
import { memberCertificateRequest } from '../../pki/issue.js'
import { blocked } from '../blocked.js'
import { namesOfCertificate } from '../certificates/foreseen-certificate.js'
import { judgeTrust } from '../certificates/trust.js'
import { memberChange } from '../change/member.js'
import { judgeReadiness } from '../change/quorum.js'
import { summariseChange } from '../change/summary.js'
import type { MemberChange } from '../changes.js'
import type { Plan } from '../plan.js'
import { NO_WORK } from '../stages/planned-work.js'
import { stagesFor } from '../stages/planners.js'
import { hostOf } from '../state/hosts.js'
import { listedAt } from '../state/member-list.js'
import { findMovedMembers } from '../state/moved-members.js'
import { hasDataForQuorum, findSurvivors } from '../state/survivors.js'
import type { Planned } from '../step.js'
import { caChangeSteps } from '../steps/waypoints.js'
import { uncoveredRoutes } from './networks.js'
import { withOldAddresses } from './new-address.js'
import { hostRole } from './who-joins-and-leaves.js'

/**
 * Plans a step that only replaces the certificates that all members reject, if members are also to be added
 * or removed. Membership can change only once the rejected members answer again. Returns undefined if the
 * step is not needed or cannot help, and refuses if the hosts are not ready.
 */
export const planRejectedCertificatesFirst = (
  asked: Desired,
  observed: Observed,
  now: Date,
): Plan | undefined => {
  const members = asked.members.filter((member) => isVoterWithData(observed, member))
  const listed = observed.cluster?.members ?? members
  if (members.length === asked.members.length && members.length === listed.length) return undefined
  // New certificates help only if enough members have data for a quorum.
  const standing = observed.cluster === undefined ? findSurvivors(asked, observed) : undefined
  if (observed.cluster === undefined && (standing === undefined || !hasDataForQuorum(standing)))
    return undefined
  return planOnlyRenewals({ ...asked, members }, observed, now, ({ cutOff }) => cutOff)
}

const isVoterWithData = (observed: Observed, member: Member): boolean => {
  const { hasMemberData, damaged } = hostOf(observed, member)
  const { cluster } = observed
  const votes = cluster === undefined || listedAt(cluster, member.peerUrl)?.isLearner === false
  return hasMemberData && damaged === undefined && votes
}

/**
 * Plans a step that only renews the certificates which a joining member would reject, also of members that
 * leave afterwards. Returns undefined if there are none, or no renewal helps now: the join is then refused
 * (`joinSourceFindings`).
 */
export const planCertificatesBeforeJoins = (
  asked: Desired,
  observed: Observed,
  now: Date,
): Planned | undefined => {
  const { cluster, networks } = observed
  if (cluster === undefined || networks === undefined || asked.layouts) return undefined
  const { leaving, prune, ...inputs } = asked
  const everyone = { ...inputs, members: stayingAndLeavingMembers(asked) }
  const coming = asked.members.filter((one) => typeof hostRole(asked, observed, cluster, one) === 'object')
  const voters = withOldAddresses(everyone, findMovedMembers(everyone, observed)).members.filter((member) =>
    isVoterWithData(observed, member),
  )
  const members = voters.filter((member) => hostOf(observed, member).process !== undefined)
  const hosts = members.map((member) => hostOf(observed, member))
  // A stopped member that stays is started first.
  const waits = voters.some(
    (one) => !members.includes(one) && !leaving?.some(({ name }) => name === one.name),
  )
  if (coming.length === 0 || waits || caChangeSteps(asked, hosts, now) !== undefined) return undefined
  const desired = { ...inputs, members }
  const plan = planOnlyRenewals(desired, observed, now, ({ member, host, renew }) => {
    const { ips } = memberCertificateRequest({ ...desired, member }).sans
    const routes = uncoveredRoutes(observed, member, namesOfCertificate(host.files.peerCertificate), coming)
    return renew.length > 0 && routes.some(({ from }) => ips.includes(from))
  })
  return plan && { plan, desired }
}

/** Plans nothing but the renewals for which `isUrgent` holds; undefined if none of them can be done now. */
const planOnlyRenewals = (
  desired: Desired,
  observed: Observed,
  now: Date,
  isUrgent: (change: MemberChange) => boolean,
): Plan | undefined => {
  const hosts = desired.members.map((member) => hostOf(observed, member))
  const trust = judgeTrust(desired, hosts, now)
  const changes = desired.members
    .map((member) => memberChange(desired, { ...observed, hosts }, member, { trust, now }))
    .filter((change) => isUrgent(change) && change.findings.length === 0)
    .map((change) => ({ ...change, parts: new Map(), rewritten: false, correct: [], tools: [] }))
  if (changes.length === 0 || trust.findings.length > 0) return undefined
  const { findings, notes } = judgeReadiness(desired, observed, changes, { snapshotOn: undefined, rolls: 1 })
  if (findings.length > 0) return blocked('the hosts are not ready for new certificates', { findings })
  const clusterId = observed.cluster?.clusterId
  return {
    kind: 'ready',
    stages: stagesFor({ ...NO_WORK, desired, observed, changes, skipsVerdict: true }),
    ...summariseChange({ clusterId, changes, rolling: [], upgrade: undefined }),
    clusterId,
    notes,
    units: [],
  }
}
