import type { Desired } from '../../cluster/desired.js'
import type { Member } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import { clusterNamed, type ClusterObserved } from '../../cluster/observed.js'
import { withoutEndingSlashes } from '../../cluster/places.js'
import { compareMinors, minorOf } from '../../cluster/version.js'
import { memberFlags } from '../../etcd/flags.js'
import { parseUnit } from '../../etcd/parse-unit.js'
import { listensAt, runningSettings, unitSettings, configFileOf, settingOf } from '../../etcd/settings.js'
import { listedAt } from '../membership.js'
import { inTheWay, type Other, runningOthers, adviceOnMoved } from '../other-etcds.js'
import type { HostFinding } from '../space.js'

/**
 * What is not as asked for on a host of an existing member and cannot be put right by restarting it on other files, because
 * the member would no longer be the one it was. `listed`: the member list is known, and tells more of peer URLs than any flag.
 */
export const identityFindings = (
  desired: Desired,
  member: Member,
  host: HostObserved,
  listed: boolean,
): readonly HostFinding[] => [
  ...dataFindings(desired, member, host),
  ...placeFindings(desired, member, host, listed),
  ...userFindings(desired, host),
  ...othersInTheWay(desired, member, host).map(({ says, next }) => ({
    kind: 'other-etcd',
    problem: says,
    next,
  })),
]

const othersInTheWay = (desired: Desired, member: Member, host: HostObserved): readonly Other[] =>
  runningOthers(desired, member, host).filter(inTheWay)

const dataFindings = (desired: Desired, member: Member, host: HostObserved): readonly HostFinding[] => {
  const { layout } = desired
  // Where it keeps its data elsewhere, that is said, and nothing is lost.
  if (movedOf(desired, member, host).some(({ flag }) => flag === 'data-dir' || flag === 'wal-dir')) return []
  // Nor where the member runs in another unit: that is said too.
  if (othersInTheWay(desired, member, host).some(({ relation }) => relation === 'member')) return []
  const lost =
    'bring its disk back (is it mounted?): a member that has lost its data must not start with its old ID'
  if (!host.hasMemberData || !host.dataDir.exists) {
    return [{ kind: 'data-missing', problem: `holds no member data in ${layout.dataDir}`, next: lost }]
  }
  return layout.walDir !== '' && (host.walDir === undefined || !host.walDir.exists || host.walDir.empty)
    ? [
        {
          kind: 'log-missing',
          problem: `holds data in ${layout.dataDir}, but no log in ${layout.walDir}`,
          next: lost,
        },
      ]
    : []
}

const placeFindings = (
  desired: Desired,
  member: Member,
  host: HostObserved,
  listed: boolean,
): readonly HostFinding[] => {
  const settings = runningSettings(host) ?? unitSettings(host)
  const file = settings && configFileOf(settings)
  // Nothing is known of its name and places then, and no advice on them would be right.
  if (file !== undefined) {
    return [
      {
        kind: 'config-file',
        problem: `reads its settings from a config file, ${file.source}`,
        next: 'keep managing it with the tool that set it up: this action cannot manage an etcd that uses a config file',
      },
    ]
  }
  return movedOf(desired, member, host)
    .filter(({ flag }) => flag !== PEER_URL || !(listed || listensThere(member, host)))
    .map(({ flag, from, to }) => ({
      kind: 'identity-flag-differs',
      problem: `runs with --${flag}=${from}, expected ${to || 'none'} (${UNMOVABLE[flag].input})`,
      next: UNMOVABLE[flag].next(desired, host),
    }))
}

/** Once it has data, etcd does not look at the flag that names its peer URL, and one that was moved keeps it as it was. */
const listensThere = ({ peerUrl }: Member, host: HostObserved): boolean => {
  const settings = runningSettings(host) ?? unitSettings(host)
  return settings !== undefined && listensAt(settings, peerUrl)
}

interface Moved {
  readonly flag: Unmovable
  readonly from: string
  readonly to: string
}

const movedOf = (desired: Desired, member: Member, host: HostObserved): readonly Moved[] => {
  // Where there is neither, nothing can be said.
  const settings = runningSettings(host) ?? unitSettings(host)
  if (settings === undefined) return []
  const wanted = memberFlags(desired, member)
  return (Object.keys(UNMOVABLE) as readonly Unmovable[])
    .map((flag): Moved => ({
      flag,
      from: withoutEndingSlashes(settingOf(flag, settings).value ?? ''),
      to: withoutEndingSlashes(wanted.find(({ name }) => name === flag)?.value ?? ''),
    }))
    .filter(({ from, to }) => from !== to)
}

const PEER_URL = 'initial-advertise-peer-urls'

type Next = (desired: Desired, host: HostObserved) => string

const moveOrKeep: Next = (desired, host) =>
  `${adviceOnMoved(desired, host)}; or set move-data to true to have it moved`

const UNMOVABLE = {
  name: {
    input: 'name= in hosts',
    next: () => 'write name=NAME after its address in hosts, with the name that it has now',
  },
  // With an empty log an old member takes itself for a new one (etcd server/embed/etcd.go, wal.Exist).
  'data-dir': { input: 'data-dir', next: moveOrKeep },
  'wal-dir': { input: 'wal-dir', next: moveOrKeep },
  [PEER_URL]: {
    input: 'hosts and peer-port',
    next: () =>
      'an address can only be changed while there is a quorum: get the cluster running with the previous hosts and peer-port, then change them',
  },
} as const satisfies Readonly<Record<string, { readonly input: string; readonly next: Next }>>

type Unmovable = keyof typeof UNMOVABLE

const userFindings = ({ layout }: Desired, { service, dataDir }: HostObserved): readonly HostFinding[] => {
  // A masked unit names nobody, and is refused for that.
  const unit = service.loadState === 'masked' ? undefined : service.unit
  const users = unit && parseUnit(unit.text).filter(({ key }) => key === 'User')
  const user = users === undefined ? dataDir.owner : (users.at(-1)?.value ?? 'root')
  return user === layout.serviceUser
    ? []
    : [
        {
          kind: 'service-user-differs',
          problem: `runs as ${user}, expected ${layout.serviceUser}, who could not read its data`,
          next: `set service-user to ${user}, as it runs now`,
        },
      ]
}

/**
 * Data that the cluster which answers does not know. Members that lost their disks found a cluster anew with the ids of the old one,
 * as ids come from URLs and token alone, and a member of the old one that is started then takes it for its own: raft compares
 * neither term nor entries that both lives have at the same places. So data is started only into a cluster that shows to contain it.
 */
export const anotherLifeFindings = (
  { layout, members }: Desired,
  member: Member,
  host: HostObserved,
  cluster: ClusterObserved | undefined,
): readonly HostFinding[] => {
  if (cluster === undefined || !host.hasMemberData) return []
  const listed = listedAt(cluster, member.peerUrl)
  const stopped = host.service.activeState !== 'active'
  const foreign = (kind: string, why: string, next: string): readonly HostFinding[] => [
    {
      kind,
      problem: `holds data in ${layout.dataDir}, but ${why}`,
      next: `${keep(layout.dataDir)}; ${next}`,
    },
  ]
  if (listed === undefined) {
    if (!stopped) return []
    return foreign(
      'data-of-unlisted-member',
      `no member of ${clusterNamed(cluster.clusterId)} is at ${member.peerUrl}: it is the data of another cluster, or of a member that was removed`,
      'leave the host out of hosts until it is clear whose data that is',
    )
  }
  const { id, clientUrls } = listed
  const place = `its entry in the member list, member ${id} of ${clusterNamed(cluster.clusterId)},`
  const aside = layout.walDir === '' ? layout.dataDir : `${layout.dataDir} and ${layout.walDir}`
  const seat = `decide first whether you need this data or the running cluster's; to replace the member with an empty one, move the contents of ${aside} elsewhere, and run again`
  // A member publishes its client URLs through raft when it is up (etcd server/etcdserver/server.go publishV3).
  if (clientUrls.length === 0) {
    if (isAtWork(host, cluster, id)) return []
    const [newer] = newerThan(host, cluster)
    if (newer !== undefined) {
      return foreign(
        'data-of-incompletely-listed-member',
        `${place} has no client URL: etcd ${minorOf(newer)} has either taken that list from a database that 3.5 had left incomplete, or the members that answer bootstrapped the cluster again, without this data`,
        `if the cluster was only being upgraded, start the member on the release that it has (systemctl start ${layout.serviceName}) and run again; otherwise ${seat}`,
      )
    }
    return foreign(
      'data-of-unstarted-member',
      `${place} has never started: the ${members.length === 2 ? 'other member' : 'members that answer'} bootstrapped that cluster again, without this data`,
      seat,
    )
  }
  if (!stopped) return []
  const { dataOf } = host
  if (dataOf !== undefined && dataOf.clusterId !== cluster.clusterId) {
    return foreign(
      'data-of-other-cluster',
      `it is the data of ${clusterNamed(dataOf.clusterId)}, not of the one that answers`,
      seat,
    )
  }
  if (!isAhead(host, cluster)) return []
  const { term, index } = host.raftSnapshot!
  return foreign(
    'data-ahead-of-cluster',
    `it is ahead of the running cluster: its newest raft snapshot is at term ${term}, index ${index}, ${reachOf(cluster)}, so it is from a cluster that was bootstrapped separately with the same IDs`,
    seat,
  )
}

/** It answers, sees a leader, and is in the list by the id that its data have: then it is a member, whatever else the list lacks. */
const isAtWork = (
  { member, dataOf }: HostObserved,
  { statuses = [] }: ClusterObserved,
  id: string,
): boolean =>
  (dataOf === undefined || dataOf.memberId === id) &&
  statuses.some((status) => status.member === member && status.raft !== undefined)

/** Releases of members that answer and are of a later minor than the one on this host. */
const newerThan = ({ binaries }: HostObserved, { statuses = [] }: ClusterObserved): readonly string[] => {
  const own = binaries.etcd?.version ?? ''
  return own === ''
    ? []
    : statuses.flatMap(({ version }) => (version !== '' && compareMinors(version, own) > 0 ? [version] : []))
}

const keep = (dataDir: string): string =>
  `keep ${dataDir} as it is: it may be the only copy of what was written, and this action will not start etcd on it`

/** Does it have what the cluster has not? What was committed once cannot be missing in a cluster that it belongs to. */
export const isAhead = ({ raftSnapshot }: HostObserved, cluster: ClusterObserved): boolean => {
  const raft = furthest(cluster)
  return (
    raft !== undefined &&
    raftSnapshot !== undefined &&
    (BigInt(raftSnapshot.term) > raft.term || BigInt(raftSnapshot.index) > raft.index)
  )
}

const furthest = ({ statuses = [] }: ClusterObserved) => {
  const seen = statuses.flatMap(({ raft }) => (raft === undefined ? [] : [raft]))
  const most = (values: readonly bigint[]): bigint =>
    values.reduce((most, value) => (value > most ? value : most))
  return seen.length === 0
    ? undefined
    : {
        term: most(seen.map(({ term }) => BigInt(term))),
        index: most(seen.map(({ index }) => BigInt(index))),
      }
}

const reachOf = (cluster: ClusterObserved): string => {
  const raft = furthest(cluster)
  return `and the cluster is at term ${raft?.term}, index ${raft?.index}`
}
