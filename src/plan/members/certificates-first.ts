/** Plans the certificate renewals, without a restart, that must precede a change of the member list. */
import { type Desired, stayingAndLeavingMembers } from '../../cluster/desired.js'
import { clusterPolicy } from '../../cluster/layout-policy.js'
import type { Member } from '../../cluster/member.js'
import type { Observed } from '../../cluster/observed.js'
import { memberCertificateRequest } from '../../pki/issue.js'
import { blocked } from '../blocked.js'
import { namesOfCertificate } from '../certificates/predicted-certificate.js'
import { checkTrust } from '../certificates/trust.js'
import { memberChange } from '../change/member.js'
import { checkReadiness } from '../change/quorum.js'
import { summariseChange } from '../change/summary.js'
import type { MemberChange } from '../changes.js'
import type { Plan } from '../plan.js'
import { NO_WORK } from '../stages/planned-work.js'
import { planStages } from '../stages/planners.js'
import { hostOf } from '../state/hosts.js'
import { findListedMember } from '../state/member-list.js'
import { findMovedMembers } from '../state/moved-members.js'
import { hasDataForQuorum, findSurvivors } from '../state/survivors.js'
import type { PlannerResult } from '../step.js'
import { caChangeSteps } from '../steps/intermediate-targets.js'
import { routesMissingFromSans } from './networks.js'
import { withOldAddresses } from './new-address.js'
import { hostRole } from './membership-change.js'

/**
 * Plans a step that only replaces the certificates that all members reject, if members are also to be added
 * or removed. Membership can change only once the rejected members answer again. Returns undefined if the
 * step is not needed or cannot help, and refuses if the hosts are not ready.
 */
export const planRejectedCertificatesFirst = (
  requested: Desired,
  observed: Observed,
  now: Date,
): Plan | undefined => {
  const members = requested.members.filter((member) => isVoterWithData(observed, member))
  const listed = observed.cluster?.members ?? members
  const changesMembership = members.length !== requested.members.length || members.length !== listed.length
  if (!changesMembership) return undefined
  // New certificates help only if enough members have data for a quorum.
  const survivors = observed.cluster === undefined ? findSurvivors(requested, observed) : undefined
  if (observed.cluster === undefined && (survivors === undefined || !hasDataForQuorum(survivors)))
    return undefined
  return planOnlyRenewals({ ...requested, members }, observed, now, ({ isCertRejected }) => isCertRejected)
}

const isVoterWithData = (observed: Observed, member: Member): boolean => {
  const { hasMemberData, damaged } = hostOf(observed, member)
  const { cluster } = observed
  const votes = cluster === undefined || findListedMember(cluster, member.peerUrl)?.isLearner === false
  return hasMemberData && damaged === undefined && votes
}

/**
 * Plans a step that only renews the certificates that a joining member would reject, because their SANs lack
 * the IP address from which their host connects to it. This includes members that are removed later. Returns
 * undefined if there are none, or if a renewal would not help; `joinSourceFindings` then refuses the join.
 */
export const planCertificatesBeforeJoins = (
  requested: Desired,
  observed: Observed,
  now: Date,
): PlannerResult | undefined => {
  const { cluster, networks } = observed
  if (cluster === undefined || networks === undefined || !clusterPolicy(requested).setsCertificate)
    return undefined
  // This step removes no member, so it drops the two inputs that ask for removals.
  const { leaving, prune, ...inputs } = requested
  const withLeaving = { ...inputs, members: stayingAndLeavingMembers(requested) }
  const joining = requested.members.filter(
    // An object is a `JoiningMember`; the other roles are strings.
    (one) => typeof hostRole(requested, observed, cluster, one) === 'object',
  )
  const voters = withOldAddresses(withLeaving, findMovedMembers(withLeaving, observed)).members.filter(
    (member) => isVoterWithData(observed, member),
  )
  const members = voters.filter((member) => hostOf(observed, member).process !== undefined)
  const hosts = members.map((member) => hostOf(observed, member))
  // A stopped member that stays is started first.
  const mustStartMemberFirst = voters.some(
    (one) => !members.includes(one) && !leaving?.some(({ name }) => name === one.name),
  )
  if (joining.length === 0 || mustStartMemberFirst || caChangeSteps(requested, hosts, now) !== undefined)
    return undefined
  const desired = { ...inputs, members }
  const plan = planOnlyRenewals(desired, observed, now, ({ member, host, renewalReasons }) => {
    const { ips } = memberCertificateRequest({ ...desired, member }).sans
    const presentSans = namesOfCertificate(host.files.peerCertificate)
    const routes = routesMissingFromSans(observed, member, presentSans, joining)
    return renewalReasons.length > 0 && routes.some(({ from }) => ips.includes(from))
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
  const trust = checkTrust(desired, hosts, now)
  const noOtherWork = { unitFiles: [], fileFixReasons: [], toolInstallReasons: [] }
  const changes = desired.members
    .map((member) => memberChange(desired, { ...observed, hosts }, member, { trust, now }))
    .filter((change) => isUrgent(change) && change.findings.length === 0)
    .map((change) => ({ ...change, ...noOtherWork, restartCauses: new Map() }))
  if (changes.length === 0 || trust.findings.length > 0) return undefined
  const { findings, notes } = checkReadiness(desired, observed, changes, {
    snapshotOn: undefined,
    rollingRestarts: 1,
  })
  if (findings.length > 0) return blocked('the hosts are not ready for new certificates', { findings })
  const clusterId = observed.cluster?.clusterId
  return {
    kind: 'ready',
    stages: planStages({ ...NO_WORK, desired, observed, changes, skipsVerify: true }),
    ...summariseChange({ clusterId, changes, restarting: [], upgrade: undefined }),
    clusterId,
    notes,
    units: [],
  }
}
