/**
 * Decides from the evidence (each host's traces of etcd) whether a cluster exists, may be bootstrapped, or
 * has lost data. A bootstrap keeps a marker file on each host until it finishes. The kinds of evidence:
 * - No data: `bare` (no trace), `marked` (this bootstrap's marker), `lost` (the unit's WAL is gone),
 *   `unlinked` (etcd runs, but its files were deleted), `foreign` (another etcd is there).
 * - Data: `member` (no marker), `started` (this bootstrap's marker), `other-bootstrap` (another's marker).
 */
import { inSequence, shell } from '../../advised-command.js'
import { type Desired, layoutOf } from '../../cluster/desired.js'
import { type Member, quorumOf } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import { clusterNamed, type Observed } from '../../cluster/observed.js'
import { walDirFlag } from '../../cluster/paths.js'
import type { MemberListed } from '../../cluster/status/answers.js'
import { count } from '../../text.js'
import { differentCaCause } from '../change/quorum.js'
import { deletedDataFindings } from '../checks/database.js'
import type { KindWithoutAdvisedRun } from '../finding-kind.js'
import { otherEtcdsBeforeBootstrap } from '../other-etcds/other-etcds.js'
import { aboutMembers, type Finding } from '../plan.js'
import { ourMemberHoldsData } from '../state/current-member.js'
import { hostOf } from '../state/hosts.js'
import { findListedMember } from '../state/member-list.js'
import { type Survivors, findSurvivors } from '../state/survivors.js'
import { RUN_AS_NEW } from './cluster-state.js'
import { type Evidence, layoutInUnit, stoppedEtcdEvidence, classifyHost, FINDING_KINDS } from './evidence.js'

/** The share of hosts that still have usable data. */
type RemainingData = 'none' | 'minority' | 'quorum'

interface HostDataState {
  readonly evidence: Evidence
  readonly member: Member
  readonly listed: MemberListed | undefined
  readonly isLost: boolean
  /** Why the host's data cannot count toward the quorum. Undefined if it counts, or if there is no data. */
  readonly unusable: UnusableData | undefined
  /** True if its service has a process, which may be about to create its WAL. */
  readonly isRunning: boolean
}

interface UnusableData {
  readonly kind: KindWithoutAdvisedRun
  readonly clause: string
  readonly next?: string
}

/**
 * Reports hosts that have lost the data of their members, with advice for every host. An empty host counts as
 * lost if the cluster lists it, or if no cluster answers. Returns undefined if no host has lost data, or if
 * some host shows anything else, such as another etcd.
 */
export const reportLostMembers = (
  desired: Desired,
  observed: Observed,
  evidence: readonly Evidence[],
): { readonly summary: string; readonly findings: readonly Finding[] } | undefined => {
  const { cluster } = observed
  const survivors = cluster === undefined ? findSurvivors(desired, observed) : undefined
  const allHosts = evidence.flatMap((entry): readonly HostDataState[] => {
    const member = desired.members.find(({ name }) => name === entry.member)
    const listed = cluster && member && findListedMember(cluster, member.peerUrl)
    const isEmpty = entry.kind === 'bare' || entry.kind === 'marked'
    const hadData = entry.kind === 'lost' || entry.kind === 'unlinked'
    if (member === undefined) return []
    const host = hostOf(observed, member)
    const [deletedDb] = hadData ? [] : deletedDataFindings(desired, observed, host)
    const unusable =
      whyDataIsUnusable(host, cluster?.clusterId ?? survivors?.clusterId, survivors) ??
      (deletedDb && { kind: deletedDb.kind, clause: 'runs without its database file', next: deletedDb.next })
    const isRunning = host.process !== undefined
    return [{ evidence: entry, member, listed, isRunning, isLost: hadData || isEmpty, unusable }]
  })
  const holdsData = ({ evidence: { kind } }: HostDataState): boolean =>
    kind === 'member' || kind === 'started'
  // A cluster that answers knows its members. Other hosts have no part in its quorum.
  const quorumHosts = allHosts.filter(({ listed }) => cluster === undefined || listed !== undefined)
  if (!quorumHosts.some(({ isLost }) => isLost) || !allHosts.every((host) => host.isLost || holdsData(host)))
    return undefined
  const usableCount = quorumHosts.filter((host) => holdsData(host) && host.unusable === undefined).length
  const quorum = survivors?.quorum ?? quorumOf(quorumHosts.length)
  const remaining: RemainingData = usableCount === 0 ? 'none' : usableCount < quorum ? 'minority' : 'quorum'
  return {
    summary: SUMMARY[remaining](quorumHosts.length - usableCount, usableCount, quorum),
    findings: allHosts
      .filter((host) => quorumHosts.includes(host) || host.evidence.kind === 'unlinked' || holdsData(host))
      .map((host) => ({
        kind: host.unusable?.kind ?? FINDING_KINDS[host.evidence.kind],
        about: aboutMembers(host.evidence.member),
        problem: (host.unusable?.clause ?? host.evidence.clause) + membershipClause(cluster, host),
        next: host.isLost
          ? adviceToHostWithoutData(remaining, desired, host)
          : adviceToHostWithData(remaining, desired, host),
        ...(!host.isLost && differentCaCause(desired, hostOf(observed, host.member), observed.hosts)),
      })),
  }
}

const SUMMARY: Readonly<Record<RemainingData, (lost: number, usable: number, quorum: number) => string>> = {
  none: () =>
    'the cluster existed before, but no host has its data; no new cluster is bootstrapped in its place',
  minority: (lost, usable, quorum) =>
    `${describeLostCount(lost, usable)}, and the ${usable} that ${usable === 1 ? 'does is' : 'do are'} fewer than the quorum of ${quorum}; no new cluster is bootstrapped in its place`,
  quorum: (lost, usable, quorum) =>
    `${describeLostCount(lost, usable)}; the ${usable} that ${usable === 1 ? 'does is' : 'do are'} enough for the quorum of ${quorum}, and nothing is changed while one is missing`,
}

const describeLostCount = (lost: number, usable: number): string =>
  `${lost} of ${lost + usable} hosts ${lost === 1 ? 'holds' : 'hold'} no data of ${lost === 1 ? 'its member' : 'their members'}`

const membershipClause = (cluster: Observed['cluster'], { listed }: HostDataState): string => {
  if (cluster === undefined) return ''
  return listed === undefined
    ? `, and is not a member of ${clusterNamed(cluster.clusterId)}`
    : `, and is member ${listed.id} of ${clusterNamed(cluster.clusterId)}`
}

const adviceToHostWithoutData = (
  remaining: RemainingData,
  { layout }: Desired,
  { evidence, listed, isRunning }: HostDataState,
): string => {
  const { serviceName } = layout
  if (evidence.kind === 'unlinked') {
    return remaining === 'quorum'
      ? `take a snapshot of the cluster first (etcdctl snapshot save); then, while all others are healthy, run ${shell`systemctl stop ${serviceName}`} there, and run again: the member is replaced`
      : 'do not stop it, because its data is lost when the process exits: take a snapshot of it now (etcdctl snapshot save), and restore it: see docs/restore.md'
  }
  if (isRunning)
    return 'leave it running and check its journal: it may be about to create its log; then run again'
  const mayBeNew = evidence.kind !== 'lost' && listed === undefined
  const restoreDisk = `bring its disk back (is it mounted?) and run ${shell`systemctl start ${serviceName}`} there${mayBeNew ? ', or leave it out of hosts if it was never a member' : ''}`
  if (remaining === 'none') {
    return `${restoreDisk}; otherwise restore a snapshot (docs/restore.md); only if you no longer need any of the cluster's data, delete /etc/systemd/system/${serviceName}.service on all hosts, and ${RUN_AS_NEW}`
  }
  return remaining === 'minority'
    ? `${restoreDisk}; if it is permanently lost, see docs/lost-quorum.md`
    : `${restoreDisk}; if it is permanently lost, make sure that all others are healthy, and run again: the member is replaced`
}

const adviceToHostWithData = (
  remaining: RemainingData,
  { layout }: Desired,
  { isRunning, unusable }: HostDataState,
): string => {
  const keep = `keep ${layout.dataDir} as it is`
  if (unusable?.next !== undefined) return `${keep}, and ${unusable.next}`
  if (remaining !== 'quorum' || unusable !== undefined)
    return `${keep}: it may be the only copy of what was written`
  return isRunning ? 'no action is needed there' : `run ${shell`systemctl start ${layout.serviceName}`} there`
}

const whyDataIsUnusable = (
  { member, hasMemberData, dataIdentity, damaged }: HostObserved,
  clusterId: string | undefined,
  survivors: Survivors | undefined,
): UnusableData | undefined => {
  if (!hasMemberData) return undefined
  if (damaged !== undefined) return { kind: 'data-damaged', clause: `holds damaged data (${damaged})` }
  if (dataIdentity === undefined || clusterId === undefined) return undefined
  if (dataIdentity.clusterId !== clusterId) {
    const clause = `holds data of a different cluster, ${clusterNamed(dataIdentity.clusterId)}`
    return { kind: 'data-of-other-cluster', clause, next: 'leave its host out of hosts' }
  }
  const isVoter = survivors?.votersWithData.some((entry) => entry.member === member) ?? true
  return isVoter || survivors?.unreadableHosts.includes(member) === true
    ? undefined
    : {
        kind: 'data-of-non-voter',
        clause: `holds data of member ${dataIdentity.memberId}, which has no vote`,
      }
}

/**
 * The state of all hosts together.
 * - `fresh`: there is no cluster.
 * - `unfinished`: a bootstrap of exactly this cluster was interrupted.
 * - `existing`: there is a cluster.
 * - `mixed`: the hosts do not fit together. Nothing may be done, and the findings describe each host.
 */
export type Situation =
  | { readonly kind: 'fresh' | 'unfinished' | 'existing'; readonly evidence: readonly Evidence[] }
  | { readonly kind: 'mixed'; readonly summary: string; readonly findings: readonly Finding[] }

/** Classifies the hosts as a whole. Only `fresh` and `unfinished` can lead to a bootstrap. */
export const classifySituation = (desired: Desired, observed: Observed): Situation => {
  const evidence = desired.members.map((member) => classifyHost(desired, observed, member))
  const every = (...kinds: readonly Evidence['kind'][]) => evidence.every(({ kind }) => kinds.includes(kind))
  const some = (kind: Evidence['kind']) => evidence.some((entry) => entry.kind === kind)
  // If no cluster answers, any advice may lead to a bootstrap, so use its stricter search for other etcds.
  const findOthers = observed.cluster === undefined ? otherEtcdsBeforeBootstrap : undefined
  const fullEvidence = withStoppedEtcds(desired, observed, evidence, ['bare', 'marked', 'lost'], findOthers)

  const hostsInOtherClusters = observed.cluster?.elsewhere ?? []
  if (hostsInOtherClusters.length > 0) {
    return mixedSituation(
      'the hosts belong to several clusters',
      withMembership(desired, observed, fullEvidence),
      SEVERAL_CLUSTERS_ADVICE,
    )
  }
  // No member can be lost if there was never a cluster, or only an unfinished bootstrap.
  const lostReport =
    every('bare', 'marked') || every('started', 'marked')
      ? undefined
      : reportLostMembers(desired, observed, fullEvidence)
  if (lostReport !== undefined) return { kind: 'mixed', ...lostReport }
  if (every('bare', 'marked')) {
    if (observed.cluster !== undefined) return { kind: 'existing', evidence }
    // A marked host was checked for other etcds before it got its marker.
    const withOthers = withStoppedEtcds(desired, observed, evidence, ['bare'], otherEtcdsBeforeBootstrap)
    return withOthers === evidence
      ? { kind: 'fresh', evidence }
      : mixedSituation(OTHER_ETCD_SUMMARY, withOthers, OTHER_ETCD_ADVICE)
  }
  if (every('started', 'marked'))
    return lostDataDespiteMarker(desired, observed, evidence) ?? { kind: 'unfinished', evidence }
  if (every('member', 'started')) return { kind: 'existing', evidence }
  // The members use another data directory than the requested one. That is planned as an ordinary difference.
  if (every('bare', 'marked', 'foreign') && observed.cluster) return { kind: 'existing', evidence }
  const joinRefusal = checkNewHostsCanJoin(desired, observed, fullEvidence)
  if (joinRefusal !== undefined) return joinRefusal
  if (some('other-bootstrap') && !some('member')) {
    return mixedSituation(
      'an unfinished bootstrap with different inputs was found',
      evidence,
      OTHER_BOOTSTRAP_ADVICE,
    )
  }
  return some('member') || some('started') || some('other-bootstrap')
    ? mixedSituation(
        'some hosts hold etcd data and others do not belong to the same cluster',
        withMembership(desired, observed, fullEvidence),
        ADVICE,
      )
    : mixedSituation(OTHER_ETCD_SUMMARY, fullEvidence, OTHER_ETCD_ADVICE)
}

/**
 * Returns a `mixed` situation if data, a marker or another etcd keeps new hosts from joining a running
 * cluster. Undefined if no cluster answers, or the host of a listed member has a problem too.
 */
const checkNewHostsCanJoin = (
  desired: Desired,
  observed: Observed,
  evidence: readonly Evidence[],
): Situation | undefined => {
  const { cluster } = observed
  if (cluster === undefined) return undefined
  const isListed = (entry: Evidence): boolean =>
    desired.members.some(({ name, peerUrl }) => name === entry.member && findListedMember(cluster, peerUrl))
  const unfitHosts = evidence.filter((entry) => !isListed(entry) && !['bare', 'lost'].includes(entry.kind))
  if (unfitHosts.length === 0 || evidence.some((entry) => isListed(entry) && entry.kind !== 'member'))
    return undefined
  const described = unfitHosts.map((entry) => {
    const host = hostOf(observed, { name: entry.member })
    const { dataIdentity, process } = host
    if (entry.kind === 'foreign' && ourMemberHoldsData(host))
      return { ...entry, next: adviceOnFormerMember(layoutInUnit(desired, host)) }
    if (dataIdentity === undefined || dataIdentity.clusterId === cluster.clusterId) return entry
    const runs = process === undefined ? '' : ', which its etcd still runs with and may serve to clients'
    const clause = `holds data of a different cluster, ${clusterNamed(dataIdentity.clusterId)}${runs}`
    return {
      ...entry,
      clause,
      next: adviceOnFormerMember(layoutOf(desired, { name: entry.member })),
      findingKind: 'data-of-other-cluster' as const,
    }
  })
  return mixedSituation(
    `${clusterNamed(cluster.clusterId)} answers, but ${count(unfitHosts.length, 'host')} cannot join it`,
    withMembership(desired, observed, described),
    ADVICE,
  )
}

const adviceOnFormerMember = (layout: Desired['layout']): string => {
  const directories = [`${layout.dataDir}/member`, walDirFlag(layout)].filter((path) => path !== '')
  // A directory with this name is old data, which `snapshots` lists and `restore-from` accepts.
  const moveAside = inSequence(
    shell`systemctl disable --now ${layout.serviceName}`,
    shell`old=removed-0-$(date -u +%Y%m%dT%H%M%SZ)`,
    ...directories.map((path) => shell`mv ${path} ${path}.$old`),
  )
  return `leave it out of hosts if that data is in use; if its member was removed, or a restore has replaced its cluster, rename the data directory there, and the host joins: ${moveAside}`
}

const OTHER_ETCD_SUMMARY = 'another etcd is on the hosts'

/**
 * Marks hosts as `foreign` if they have a conflicting stopped etcd, so that no empty member takes its place.
 * Only evidence of the given `kinds` is checked. Returns the same array if nothing changes.
 */
const withStoppedEtcds = (
  desired: Desired,
  observed: Observed,
  evidence: readonly Evidence[],
  kinds: readonly Evidence['kind'][],
  findOthers?: typeof otherEtcdsBeforeBootstrap,
): readonly Evidence[] => {
  const updated = evidence.map((entry) => {
    const member = desired.members.find(({ name }) => name === entry.member)
    const stopped =
      member === undefined || !kinds.includes(entry.kind)
        ? undefined
        : stoppedEtcdEvidence(desired, observed, member, findOthers)
    return stopped === undefined ? entry : { ...stopped, clause: `${entry.clause}; and ${stopped.clause}` }
  })
  return updated.some((entry, index) => entry !== evidence[index]) ? updated : evidence
}

/**
 * Returns a `mixed` situation if hosts have the bootstrap marker and no data, although the members once
 * formed a cluster. A run that dies late leaves the markers, so hosts that later lose their data seem never
 * to have started. Starting a majority of them empty would destroy every write that the minority has.
 */
const lostDataDespiteMarker = (
  desired: Desired,
  observed: Observed,
  evidence: readonly Evidence[],
): Situation | undefined => {
  const emptyNames = evidence.filter(({ kind }) => kind === 'marked').map(({ member }) => member)
  const lostMembers = desired.members.filter(({ name, peerUrl }) => {
    // A member publishes its client URLs once it is up (etcd server/etcdserver/server.go publishV3).
    const listed = observed.cluster && findListedMember(observed.cluster, peerUrl)
    return emptyNames.includes(name) && listed !== undefined && listed.clientUrls.length > 0
  })
  const withData = desired.members.filter(({ name }) => !emptyNames.includes(name))
  // Type=notify: a unit is active only once its member has had a quorum (etcd server/etcdmain/etcd.go).
  const wasReady = withData.some((member) => hostOf(observed, member).service.activeState === 'active')
  const isMinority = withData.length < quorumOf(desired.members.length)
  if (lostMembers.length === 0 && !(wasReady && isMinority)) return undefined
  return mixedSituation(
    'the members have been a cluster before, and some hosts have lost its data since',
    withMembership(desired, observed, evidence),
    ADVICE,
  )
}

type Advice = Readonly<Record<Evidence['kind'], string>>

/**
 * The default advice for each kind of evidence. It never stops an etcd or removes data, because the reader
 * may be wrong about what they are.
 */
const ADVICE: Advice = {
  bare: 'bring its data directory back, or leave it out of hosts',
  marked: 'bring its data directory back, or leave it out of hosts',
  lost: 'bring its disk back (is it mounted?)',
  unlinked:
    'do not stop it, because its data is lost when the process exits: take a snapshot of it now (etcdctl snapshot save)',
  started: 'keep its data: it may be the only copy of what was written',
  'other-bootstrap': 'keep its data until it is clear what it belongs to',
  member:
    'keep its data: it may be the only copy of what was written; list only the members of one cluster in hosts, or choose another host',
  foreign: 'leave it as it is, and choose another host',
}

const OTHER_ETCD_ADVICE: Advice = {
  ...ADVICE,
  bare: 'no action is needed there',
  marked: 'no action is needed there',
}

const OTHER_BOOTSTRAP_ADVICE: Advice = {
  ...OTHER_ETCD_ADVICE,
  started: 'keep its data until it is clear whether that cluster was ever used',
  'other-bootstrap':
    'run again with the original hosts and cluster-token to finish it; to abandon it, see "A bootstrap with other inputs" in docs/troubleshooting.md',
}

const SEVERAL_CLUSTERS_ADVICE: Advice = {
  ...ADVICE,
  started: 'list only the members of one cluster in hosts',
  member: 'list only the members of one cluster in hosts',
}

const mixedSituation = (summary: string, evidence: readonly Evidence[], defaults: Advice): Situation => ({
  kind: 'mixed',
  summary,
  findings: evidence.map(({ member, kind, clause, next, findingKind, advice }) => ({
    kind: findingKind ?? FINDING_KINDS[kind],
    about: aboutMembers(member),
    problem: clause,
    next: next ?? defaults[kind],
    ...(advice && { advice }),
  })),
})

/**
 * Appends to each host's description which cluster it is a member of, so that a reader can tell a lost disk
 * from a host of another cluster. Appends nothing if no cluster answers.
 */
const withMembership = (
  { members }: Desired,
  { cluster }: Observed,
  evidence: readonly Evidence[],
): readonly Evidence[] => {
  if (cluster === undefined) return evidence
  return evidence.map((entry) => {
    const member = members.find(({ name }) => name === entry.member)
    const listed = member && findListedMember(cluster, member.peerUrl)
    const other = cluster.elsewhere?.find(({ member }) => member === entry.member)
    if (other !== undefined)
      return { ...entry, clause: `${entry.clause}, and is a member of ${clusterNamed(other.clusterId)}` }
    const clause = listed
      ? `is member ${listed.id} of ${clusterNamed(cluster.clusterId)}`
      : `is not a member of ${clusterNamed(cluster.clusterId)}`
    return { ...entry, clause: `${entry.clause}, and ${clause}` }
  })
}
