/*
 * Plans a new layout (unit, service name, user and paths) for the members: etcd-deploy's instead of another
 * tool's, or a variation of etcd-deploy's. The new paths are populated first. An ordinary rolling restart
 * then switches each member to them. Changes to the release, members, CA and data are left to later steps.
 * For a member that must change, `host.adopted` has its present layout, and `host.destination` is the same
 * host observed at the new paths.
 */
import type { Desired } from '../../cluster/desired.js'
import type { Member } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import { tlsFilePaths, toolPath, unitName } from '../../cluster/paths.js'
import { formatName } from '../../pki/der.js'
import { count } from '../../text.js'
import { blockedIfAny } from '../blocked.js'
import { refusalOfClusterState } from '../bootstrap/cluster-state.js'
import { classifyHost } from '../bootstrap/evidence.js'
import { checkQuorum } from '../change/quorum.js'
import type { MemberChange } from '../changes.js'
import { checkHost, restartFindings } from '../checks/checks.js'
import { environmentFindings } from '../checks/environment.js'
import { linkFindings } from '../checks/links.js'
import { differencesOf } from '../differences/differences.js'
import { unitChange } from '../differences/text-diff.js'
import { unitForExistingMember } from '../differences/unit.js'
import { when, withSubject } from '../findings.js'
import { clusterSummary, aboutMembers, type Aspect, type Plan } from '../plan.js'
import { limitChangesUntilRaftSnapshots } from '../release/raft-snapshots.js'
import { snapshotBeforeRestarts, snapshotMember } from '../stages/change.js'
import { type FirstStartHost, NO_WORK } from '../stages/planned-work.js'
import { planStages } from '../stages/planners.js'
import { snapshotStorageFindings } from '../stages/snapshot-host.js'
import { type AdoptedMember, isAdopted } from '../state/adopted.js'
import { managerOf } from '../state/current-member.js'
import { hostOf } from '../state/hosts.js'
import { obsoleteFiles, oldUnitWarnings, withoutOldUnit } from '../state/old-unit.js'
import { unknownFlagFindings } from '../unset-inputs/release-and-token.js'
import { clusterObstacles, keepsTlsFiles, memberObstacles } from './obstacles.js'
import { inconsistentMemberFindings } from './inconsistent-members.js'

/** Checks whether a staying member still needs the new layout. Leaving members keep their units. */
export const isLayoutPending = ({ members }: Desired, observed: Observed): boolean =>
  members.some((member) => hostOf(observed, member).destination)

/**
 * Plans or refuses the rolling restart into a new layout. `withNewLayout` describes the running cluster with
 * only its layout changed. The step is refused unless `runDesired` has the same members and addresses. If it
 * is refused while an earlier change is unconfirmed, plans to confirm or roll back that change instead.
 */
export const planNewLayout = (
  withNewLayout: Desired,
  runDesired: Desired,
  observed: Observed,
  now: Date,
): { readonly plan: Plan; readonly desired: Desired } => {
  const version = observed.cluster?.statuses?.[0]?.version ?? ''
  const target = { ...withNewLayout, release: { ...withNewLayout.release, version } }
  const plan =
    blockedIfAny(REFUSED, inconsistentMemberFindings(runDesired, observed)) ??
    blockedIfAny(REFUSED, clusterObstacles(runDesired, observed)) ??
    planLayoutRestarts(target, observed, now)
  if (plan.kind === 'ready') return { plan, desired: target }
  const { members, leaving } = runDesired
  const desired = { ...target, members, ...(leaving && { leaving }) }
  // A member that an interrupted run left half-changed is an obstacle only until it is rolled back.
  const isInterrupted = observed.hosts.some(({ unconfirmed }) => unconfirmed)
  return { plan: isInterrupted ? planUnconfirmedChanges(desired, observed) : plan, desired }
}

const REFUSED = 'the layout of the members cannot be changed now'

const planUnconfirmedChanges = (desired: Desired, observed: Observed): Plan => ({
  kind: 'ready',
  units: [],
  stages: planStages({ ...NO_WORK, desired, observed, skipsVerify: false }),
  summary: 'confirm or roll back what an earlier run left unconfirmed',
})

/** The change of one member, and the files that its new layout still lacks. */
interface LayoutChange {
  readonly change: MemberChange
  readonly newFiles: FirstStartHost
}

/**
 * Plans to create the user, binaries and certificates of the new layout, and to restart the members in that
 * layout one at a time. Refuses the step if there is any obstacle.
 */
const planLayoutRestarts = (target: Desired, observed: Observed, now: Date): Plan => {
  const layoutChanges = target.members.flatMap(
    (member) => planLayoutChange(target, observed, member, now) ?? [],
  )
  const changes = layoutChanges.map(({ change }) => change)
  const quorumCheck = checkQuorum(target, observed, changes, changes)
  const evidence = target.members.map((member) => classifyHost(target, observed, member))
  const flagAdvice = 'change the layout first, and set it in a run after that'
  const obstaclesOf = (change: MemberChange) => snapshotStorageFindings(target, observed, change)
  const snapshotOn = snapshotMember(target, changes, false, obstaclesOf)
  const refusal =
    refusalOfClusterState(target, observed, { kind: 'existing', evidence }) ??
    blockedIfAny(REFUSED, [
      ...changes.flatMap(({ member, findings }) => withSubject(aboutMembers(member.name), findings)),
      ...unknownFlagFindings(target, target.release.version, flagAdvice),
      ...restartFindings(target, observed),
      ...linkFindings(target, observed, new Map(), []),
      ...limitChangesUntilRaftSnapshots(target, observed, changes).findings,
      ...quorumCheck.findings,
      ...(snapshotOn ? obstaclesOf(snapshotOn) : []),
    ])
  if (refusal) return refusal
  const { clusterId } = observed.cluster!
  return {
    kind: 'ready',
    clusterId,
    stages: planStages({
      ...NO_WORK,
      desired: target,
      observed,
      changes,
      newLayoutHosts: layoutChanges.map(({ newFiles }) => newFiles),
      snapshotOn: snapshotBeforeRestarts(snapshotOn),
      skipsVerify: true,
    }),
    ...clusterSummary(clusterId, `restart ${count(changes.length, 'member')} in a new layout, one at a time`),
    quorum: quorumCheck.quorum,
    units: changes.map(({ unit }) => unit),
    files: changes.flatMap(({ unitFiles }) => unitFiles),
    notes: [...new Set(changes.flatMap(({ notes }) => notes))],
    warnings: changes.flatMap(({ warnings }) => warnings),
  }
}

/** Returns the host as it will be once this step has created the service user. */
const withServiceUser = (host: HostObserved): HostObserved => ({ ...host, userExists: true })

/** Returns undefined if the member keeps its layout. */
const planLayoutChange = (
  target: Desired,
  observed: Observed,
  member: Member,
  now: Date,
): LayoutChange | undefined => {
  const host = hostOf(observed, member)
  if (!isAdopted(host) || host.destination === undefined) return undefined
  const { destination } = host
  const unit = unitForExistingMember(target, member, host, observed.cluster)
  const aspects: readonly Aspect[] = [
    'user',
    'release',
    'tools',
    ...(keepsTlsFiles(target, host) ? [] : (['ca', 'certificate', 'modes'] as const)),
  ]
  const differences = differencesOf(target, member, destination, { phase: 'starting', unit, now }).filter(
    ({ aspect }) => aspects.includes(aspect),
  )
  const tasks = new Set(['restart', 'install'] as const)
  const change: MemberChange = {
    member,
    host,
    down: false,
    isCertRejected: false,
    isLeader:
      observed.cluster?.statuses?.some((status) => status.member === member.name && status.isLeader) ?? false,
    linksFixedByRestart: undefined,
    version: target.release.version,
    restartCauses: new Map([['layout', describeLayoutChange(target, host)]]),
    fileFixReasons: [],
    toolInstallReasons: [],
    renewalReasons: [],
    findings: [
      ...memberObstacles(target, observed, host, destination),
      ...checkHost({ desired: target, observed, host: withServiceUser(destination), tasks }),
      ...environmentFindings(target, member, withoutOldUnit(host, target.layout)),
    ],
    unit: { member: member.name, text: unit },
    unitIfHeldBack: { member: member.name, text: host.service.unit?.text ?? '' },
    unitFiles: [unitChange(target, host, unit)],
    notes: when(!keepsTlsFiles(target, host), describeCertificates(target)),
    warnings: oldUnitWarnings(host, target.layout, unit),
  }
  return { change, newFiles: { member, host: destination, differences } }
}

const describeLayoutChange = ({ layout: to }: Desired, host: AdoptedMember): readonly string[] => {
  const { layout: from, units } = host.adopted
  const comparisons = [
    ['service', unitName(from), unitName(to)],
    ['user', from.serviceUser, to.serviceUser],
    ['program', toolPath(from, 'etcd'), toolPath(to, 'etcd')],
    ['certificates', from.caDir, to.caDir],
  ]
  return [
    ...when(managerOf(host) === 'other-tool', `this action's unit replaces ${units[0]?.path}`),
    ...comparisons.flatMap(([what, before, after]) =>
      before === after ? [] : `${what}: ${before} -> ${after}`,
    ),
    ...obsoleteFiles(host, to).map((path) => `${path} is removed`),
  ]
}

const describeCertificates = ({ layout, certificates: { subject, sans } }: Desired): string =>
  `${tlsFilePaths(layout).serverCertificate} gets the subject ${formatName(subject)}` +
  `${sans.length === 0 ? '' : `, and also covers ${sans.join(', ')}`}; the old keys and certificates stay on the hosts`
