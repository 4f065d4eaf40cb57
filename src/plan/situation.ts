import type { MemberListed } from '../cluster/answers.js'
import type { Desired } from '../cluster/desired.js'
import { type Member, quorumOf } from '../cluster/member.js'
import type { HostObserved } from '../cluster/observed-host.js'
import { clusterNamed, type Observed } from '../cluster/observed.js'
import { otherCaWords } from './change/quorum.js'
import { type Evidence, hostOf, atRest, evidenceOf, FINDING_KINDS } from './evidence.js'
import { type Standing, standingOf } from './lost-quorum.js'
import { listedAt } from './membership.js'
import { othersBeforeFounding } from './other-etcds.js'
import { aboutMembers, type Finding } from './plan.js'

/** What the hosts that still hold data are: none, fewer than the quorum, or a quorum. */
type Left = 'none' | 'minority' | 'quorum'

interface Host {
  readonly of: Evidence
  readonly member: Member
  readonly listed: MemberListed | undefined
  readonly lost: boolean
  /** Its data are none that count for the quorum: why, and what to do besides keeping them. Absent: they do, or there are none. */
  readonly useless?: Useless
  /** A process of its service is there, which may be about to make its log. */
  readonly runs: boolean
}

interface Useless {
  readonly kind: string
  readonly says: string
  readonly next?: string
}

/**
 * What is to be said where hosts have lost the data of their members: their units tell that there was a log, or the cluster that
 * answers has them as members, or there is none that would have them not. undefined where none has, or where hosts show other
 * things too.
 */
export const lostMembers = (
  desired: Desired,
  observed: Observed,
  evidence: readonly Evidence[],
): { readonly summary: string; readonly findings: readonly Finding[] } | undefined => {
  const { cluster } = observed
  const standing = cluster === undefined ? standingOf(desired, observed) : undefined
  const hosts = evidence.flatMap((of): readonly Host[] => {
    const member = desired.members.find(({ name }) => name === of.member)
    const listed = cluster && member && listedAt(cluster, member.peerUrl)
    const empty = of.kind === 'bare' || of.kind === 'marked'
    const gone = of.kind === 'lost' || of.kind === 'unlinked'
    if (member === undefined) return []
    const host = hostOf(observed, member)
    const useless = whyUseless(host, cluster?.clusterId ?? standing?.clusterId, standing)
    return [
      {
        of,
        member,
        listed,
        runs: host.process !== undefined,
        lost: gone || (empty && (cluster === undefined || listed !== undefined)),
        ...(useless === undefined ? {} : { useless }),
      },
    ]
  })
  const lost = hosts.filter((host) => host.lost).length
  const holding = hosts.filter(({ of }) => of.kind === 'member' || of.kind === 'started')
  if (lost === 0 || lost + holding.length < hosts.length) return undefined
  const held = holding.filter(({ useless }) => useless === undefined).length
  const quorum = standing?.quorum ?? quorumOf(hosts.length)
  const left: Left = held === 0 ? 'none' : held < quorum ? 'minority' : 'quorum'
  return {
    summary: SUMMARY[left](hosts.length - held, held, quorum),
    findings: hosts.map((host) => ({
      kind: host.useless?.kind ?? FINDING_KINDS[host.of.kind],
      about: aboutMembers(host.of.member),
      problem: (host.useless?.says ?? host.of.says) + placeIn(cluster, host),
      next: host.lost ? adviceToLost(left, desired, host) : adviceToHolder(left, desired, host),
      ...(host.lost ? {} : otherCaWords(desired, hostOf(observed, host.member), observed.hosts)),
    })),
  }
}

const SUMMARY: Readonly<Record<Left, (lost: number, held: number, quorum: number) => string>> = {
  none: () =>
    'the cluster existed before, but no host has its data; no new cluster is bootstrapped in its place',
  minority: (lost, held, quorum) =>
    `${ofAll(lost, held)}, and the ${held} that ${held === 1 ? 'does is' : 'do are'} fewer than the quorum of ${quorum}; no new cluster is bootstrapped in its place`,
  quorum: (lost, held, quorum) =>
    `${ofAll(lost, held)}; the ${held} that ${held === 1 ? 'does is' : 'do are'} enough for the quorum of ${quorum}, and nothing is changed while one is missing`,
}

const ofAll = (lost: number, held: number): string =>
  `${lost} of ${lost + held} hosts ${lost === 1 ? 'holds' : 'hold'} no data of ${lost === 1 ? 'its member' : 'their members'}`

const placeIn = (cluster: Observed['cluster'], { listed }: Host): string => {
  if (cluster === undefined) return ''
  return listed === undefined
    ? `, and is not a member of ${clusterNamed(cluster.clusterId)}`
    : `, and is member ${listed.id} of ${clusterNamed(cluster.clusterId)}`
}

const adviceToLost = (left: Left, { layout }: Desired, { of, listed, runs }: Host): string => {
  const { serviceName } = layout
  if (of.kind === 'unlinked') {
    return left === 'quorum'
      ? `take a snapshot of the cluster first (etcdctl snapshot save); then, while all others are healthy, run systemctl stop ${serviceName} there, and run again: the member is replaced`
      : 'do not stop it, because its data is lost when the process exits: take a snapshot of it now (etcdctl snapshot save), and restore that on all hosts with etcdutl'
  }
  if (runs)
    return 'leave it running and look at its journal: it may be about to create its log; then run again'
  const mayBeNew = of.kind !== 'lost' && listed === undefined
  const back = `bring its disk back (is it mounted?) and run systemctl start ${serviceName} there${mayBeNew ? ', or leave it out of hosts if it was never a member' : ''}`
  if (left === 'none') {
    return `${back}; otherwise restore a snapshot on all hosts with etcdutl; only if you no longer need any of the cluster's data, delete /etc/systemd/system/${serviceName}.service on all hosts, and the next run bootstraps an empty cluster`
  }
  return left === 'minority'
    ? `${back}; if it is permanently lost, see docs/lost-quorum.md`
    : `${back}; if it is permanently lost, make sure that all others are healthy, and run again: the member is replaced`
}

const adviceToHolder = (left: Left, { layout }: Desired, { runs, useless }: Host): string => {
  const keep = `keep ${layout.dataDir} as it is`
  if (useless?.next !== undefined) return `${keep}, and ${useless.next}`
  if (left !== 'quorum' || useless !== undefined)
    return `${keep}: it may be the only copy of what was written`
  return runs ? 'no action is needed there' : `run systemctl start ${layout.serviceName} there`
}

const whyUseless = (
  { member, hasMemberData, dataOf, damaged }: HostObserved,
  clusterId: string | undefined,
  standing: Standing | undefined,
): Useless | undefined => {
  if (!hasMemberData) return undefined
  if (damaged !== undefined) return { kind: 'data-damaged', says: `holds damaged data (${damaged})` }
  if (dataOf === undefined || clusterId === undefined) return undefined
  if (dataOf.clusterId !== clusterId) {
    const says = `holds data of a different cluster, ${clusterNamed(dataOf.clusterId)}`
    return { kind: 'data-of-other-cluster', says, next: 'leave its host out of hosts' }
  }
  const counts = standing?.holders.some((of) => of.member === member) ?? true
  return counts || standing?.unread.includes(member) === true
    ? undefined
    : { kind: 'data-of-non-voter', says: `holds data of member ${dataOf.memberId}, which has no vote` }
}

/**
 * What is there:
 * `fresh`: nothing. `unfinished`: a bootstrap of exactly this cluster that stopped somewhere. `existing`: a cluster.
 * `mixed`: hosts that do not fit together; nothing may be done, and the findings say what each of them shows.
 */
export type Situation =
  | { readonly kind: 'fresh' | 'unfinished' | 'existing'; readonly evidence: readonly Evidence[] }
  | { readonly kind: 'mixed'; readonly summary: string; readonly findings: readonly Finding[] }

/** Decides what is there. A bootstrap can only follow from `fresh` and `unfinished`. */
export const judgeSituation = (desired: Desired, observed: Observed): Situation => {
  const evidence = desired.members.map((member) => evidenceOf(desired, observed, member))
  const every = (...kinds: readonly Evidence['kind'][]) => evidence.every(({ kind }) => kinds.includes(kind))
  const some = (kind: Evidence['kind']) => evidence.some((of) => of.kind === kind)
  // Where no cluster answers, whatever is advised ends in a new one.
  const others = observed.cluster === undefined ? othersBeforeFounding : undefined
  const all = withThoseAtRest(desired, observed, evidence, ['bare', 'marked', 'lost'], others)

  if (observed.cluster?.elsewhere?.length) {
    return mixed('the hosts belong to several clusters', withCluster(desired, observed, all), ADVICE_SEVERAL)
  }
  // Not where there has never been a cluster, as far as can be told, or only the begin of one.
  const lost =
    every('bare', 'marked') || every('started', 'marked') ? undefined : lostMembers(desired, observed, all)
  if (lost !== undefined) return { kind: 'mixed', ...lost }
  if (every('bare', 'marked')) {
    if (observed.cluster !== undefined) return { kind: 'existing', evidence }
    // A host that is marked was looked at before it was.
    const found = withThoseAtRest(desired, observed, evidence, ['bare'], othersBeforeFounding)
    return found === evidence ? { kind: 'fresh', evidence } : mixed(ANOTHER, found, ADVICE_ANOTHER)
  }
  if (every('started', 'marked')) {
    const lost = lostData(desired, observed, evidence)
    return lost ?? { kind: 'unfinished', evidence }
  }
  if (every('member', 'started')) return { kind: 'existing', evidence }
  // The data directory that was asked for is not the one the members use: a difference like any other.
  if (every('bare', 'marked', 'foreign') && observed.cluster) return { kind: 'existing', evidence }
  if (some('other-bootstrap') && !some('member')) {
    return mixed('an unfinished bootstrap with different inputs was found', evidence, ADVICE_OTHER)
  }
  return some('member') || some('started') || some('other-bootstrap')
    ? mixed(
        'some hosts hold etcd data and others do not belong to the same cluster',
        withCluster(desired, observed, all),
        ADVICE,
      )
    : mixed(ANOTHER, all, ADVICE_ANOTHER)
}

const ANOTHER = 'another etcd is on the hosts'

/**
 * The same, with the etcds that do not run on hosts that show no data of ours: a cluster is founded, or an empty member seated, in their
 * place. Gives the same list where there is none.
 */
const withThoseAtRest = (
  desired: Desired,
  observed: Observed,
  evidence: readonly Evidence[],
  kinds: readonly Evidence['kind'][],
  others?: typeof othersBeforeFounding,
): readonly Evidence[] => {
  const found = evidence.map((of) => {
    const member = desired.members.find(({ name }) => name === of.member)
    const rest =
      member === undefined || !kinds.includes(of.kind) ? undefined : atRest(desired, observed, member, others)
    return rest === undefined ? of : { ...rest, says: `${of.says}; and ${rest.says}` }
  })
  return found.some((of, index) => of !== evidence[index]) ? found : evidence
}

/**
 * A marker says that a bootstrap was begun and not seen healthy; it does not say that the cluster never took a write. It
 * stays when a run dies between the moment the members found each other and the moment it would have taken it away. If
 * later a majority of the hosts lost their data, they would look as if they had never been started, and starting them
 * empty would give the majority to members that know nothing: every write that the minority still holds would be gone.
 * So where something shows that the members have once been a cluster, a host without data has lost it.
 */
const lostData = (
  desired: Desired,
  observed: Observed,
  evidence: readonly Evidence[],
): Situation | undefined => {
  const empty = evidence.filter(({ kind }) => kind === 'marked').map(({ member }) => member)
  const lost = desired.members.filter(({ name, peerUrl }) => {
    // A member publishes its client URLs through raft when it is up (etcd server/etcdserver/server.go publishV3).
    const listed = observed.cluster && listedAt(observed.cluster, peerUrl)
    return empty.includes(name) && listed !== undefined && listed.clientUrls.length > 0
  })
  const withData = desired.members.filter(({ name }) => !empty.includes(name))
  // Type=notify: a unit is active only once its member has had a quorum (etcd server/etcdmain/etcd.go).
  const wasReady = withData.some((member) => hostOf(observed, member).service.activeState === 'active')
  const minority = withData.length < quorumOf(desired.members.length)
  if (lost.length === 0 && !(wasReady && minority)) return undefined
  return mixed(
    'the members have been a cluster before, and some hosts have lost its data since',
    withCluster(desired, observed, evidence),
    ADVICE,
  )
}

type Advice = Readonly<Record<Evidence['kind'], string>>

/** What one host is told alone. None of it ends an etcd or takes its data away: whoever reads it may be wrong about what they are. */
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

const ADVICE_ANOTHER: Advice = {
  ...ADVICE,
  bare: 'no action is needed there',
  marked: 'no action is needed there',
}

const ADVICE_OTHER: Advice = {
  ...ADVICE_ANOTHER,
  started: 'keep its data until it is clear whether that cluster was ever used',
  'other-bootstrap':
    'run again with the original hosts and cluster-token to finish it; to abandon it, see "A bootstrap with other inputs" in docs/troubleshooting.md',
}

const ADVICE_SEVERAL: Advice = {
  ...ADVICE,
  started: 'list only the members of one cluster in hosts',
  member: 'list only the members of one cluster in hosts',
}

const mixed = (summary: string, evidence: readonly Evidence[], advice: Advice): Situation => ({
  kind: 'mixed',
  summary,
  findings: evidence.map(({ member, kind, says, next }) => ({
    kind: FINDING_KINDS[kind],
    about: aboutMembers(member),
    problem: says,
    next: next ?? advice[kind],
  })),
})

/** What the cluster that answers says of each host helps to tell a lost disk from a host of another cluster. */
const withCluster = (
  { members }: Desired,
  { cluster }: Observed,
  evidence: readonly Evidence[],
): readonly Evidence[] => {
  if (cluster === undefined) return evidence
  return evidence.map((of) => {
    const member = members.find(({ name }) => name === of.member)
    const listed = member && listedAt(cluster, member.peerUrl)
    const other = cluster.elsewhere?.find(({ member }) => member === of.member)
    if (other !== undefined)
      return { ...of, says: `${of.says}, and is a member of ${clusterNamed(other.clusterId)}` }
    const says = listed
      ? `is member ${listed.id} of ${clusterNamed(cluster.clusterId)}`
      : `is not a member of ${clusterNamed(cluster.clusterId)}`
    return { ...of, says: `${of.says}, and ${says}` }
  })
}
