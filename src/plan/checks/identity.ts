/** Checks that a host still has the member that the inputs describe: its name, URL, user and data. */

import { shell } from '../../advised-command.js'
import type { Desired } from '../../cluster/desired.js'
import type { Member } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import { clusterNamed, type ClusterObserved } from '../../cluster/observed.js'
import { withoutTrailingSlashes } from '../../cluster/paths.js'
import { compareMinors, minorOf } from '../../cluster/version.js'
import { memberFlags } from '../../etcd/flags/flags.js'
import { listensForPeersOf, serviceSettings } from '../../etcd/settings/settings.js'
import { parseUnit } from '../../etcd/unit/parse-unit.js'
import type { KindWithoutAdvisedRun } from '../finding-kind.js'
import { type HostFinding, when } from '../findings.js'
import {
  conflictsWithMember,
  type OtherEtcd,
  runningOtherEtcds,
  adviceOnMovedData,
} from '../other-etcds/other-etcds.js'
import { findListedMember } from '../state/member-list.js'

/**
 * Reports what a restart cannot fix: missing data, another name, directory, peer URL or user than requested,
 * or a conflicting etcd on the host. If the member list is known, the flag for the peer URL is not checked,
 * because the list decides.
 */
export const memberIdentityFindings = (
  desired: Desired,
  member: Member,
  host: HostObserved,
  isListKnown: boolean,
): readonly HostFinding[] => [
  ...lostDataFindings(desired, member, host),
  ...identityFlagFindings(desired, member, host, isListKnown),
  ...serviceUserFindings(desired, host),
  ...conflictingEtcds(desired, member, host).map(({ clause, next, advice }) => ({
    kind: 'other-etcd' as const,
    problem: clause,
    next,
    ...(advice && { advice }),
  })),
]

const conflictingEtcds = (desired: Desired, member: Member, host: HostObserved): readonly OtherEtcd[] =>
  runningOtherEtcds(desired, member, host).filter(conflictsWithMember)

const lostDataFindings = (desired: Desired, member: Member, host: HostObserved): readonly HostFinding[] => {
  const { layout } = desired
  // Data in another directory is not lost, and has its own finding.
  if (
    changedIdentityFlags(desired, member, host).some(({ flag }) => flag === 'data-dir' || flag === 'wal-dir')
  )
    return []
  // The same goes for a member that runs in another unit.
  if (conflictingEtcds(desired, member, host).some(({ relation }) => relation === 'member')) return []
  const restoreDiskAdvice =
    'bring its disk back (is it mounted?): a member that has lost its data must not start with its old ID'
  if (!host.hasMemberData || !host.dataDir.exists) {
    return [
      { kind: 'data-missing', problem: `holds no member data in ${layout.dataDir}`, next: restoreDiskAdvice },
    ]
  }
  return when(
    layout.walDir !== '' && (host.walDir === undefined || !host.walDir.exists || host.walDir.empty),
    {
      kind: 'log-missing',
      problem: `holds data in ${layout.dataDir}, but no log in ${layout.walDir}`,
      next: restoreDiskAdvice,
    },
  )
}

/** The peer URL is not checked if the member list is known or the member listens at that URL. */
const identityFlagFindings = (
  desired: Desired,
  member: Member,
  host: HostObserved,
  isListKnown: boolean,
): readonly HostFinding[] => {
  const file = serviceSettings(host)?.configFile
  // The name and directories are unknown then, so any advice on them could be wrong.
  if (file !== undefined) {
    return [
      {
        kind: 'config-file',
        problem: `reads its settings from a config file, ${file.source}`,
        next: 'keep managing it with the tool that set it up: this action cannot manage an etcd that uses a config file',
      },
    ]
  }
  return changedIdentityFlags(desired, member, host)
    .filter(({ flag }) => flag !== PEER_URL || !(isListKnown || listensAtPeerUrl(member, host)))
    .map(({ flag, from, to }) => ({
      kind: 'identity-flag-differs' as const,
      problem: `runs with --${flag}=${from}, expected ${to || 'none'} (${IDENTITY_FLAGS[flag].input})`,
      next: IDENTITY_FLAGS[flag].next(desired, host),
      ...(IDENTITY_FLAGS[flag].next === adviceToMoveOrKeep && { advice: { set: { 'move-data': 'true' } } }),
    }))
}

/**
 * The advertised URL is not reliable: etcd ignores that flag once it has data, and a member that moved keeps
 * the old value.
 */
const listensAtPeerUrl = (member: Member, host: HostObserved): boolean => {
  const settings = serviceSettings(host)
  return settings !== undefined && listensForPeersOf(settings, member)
}

interface ChangedFlag {
  readonly flag: IdentityFlag
  readonly from: string
  readonly to: string
}

const changedIdentityFlags = (
  desired: Desired,
  member: Member,
  host: HostObserved,
): readonly ChangedFlag[] => {
  // Without a process or a unit there is nothing to compare.
  const settings = serviceSettings(host)
  if (settings === undefined) return []
  const wanted = memberFlags(desired, member)
  return (Object.keys(IDENTITY_FLAGS) as readonly IdentityFlag[])
    .map((flag): ChangedFlag => ({
      flag,
      from: withoutTrailingSlashes(settings.value(flag)),
      to: withoutTrailingSlashes(wanted.find(({ name }) => name === flag)?.value ?? ''),
    }))
    .filter(({ from, to }) => from !== to)
}

const PEER_URL = 'initial-advertise-peer-urls'

type Advice = (desired: Desired, host: HostObserved) => string

const adviceToMoveOrKeep: Advice = (desired, host) =>
  `${adviceOnMovedData(desired, host)}; or set move-data to true to have it moved`

/** The flags that a restart cannot simply change, each with its input and the advice to give. */
const IDENTITY_FLAGS = {
  name: {
    input: 'name= in hosts',
    next: () => 'write name=NAME after its address in hosts, with the name that it has now',
  },
  // With an empty WAL, an old member starts as a new one (etcd server/embed/etcd.go, wal.Exist).
  'data-dir': { input: 'data-dir', next: adviceToMoveOrKeep },
  'wal-dir': { input: 'wal-dir', next: adviceToMoveOrKeep },
  [PEER_URL]: {
    input: 'hosts and peer-port',
    next: () =>
      'an address can only be changed while there is a quorum: get the cluster running with the previous hosts and peer-port, then change them',
  },
} as const satisfies Readonly<Record<string, { readonly input: string; readonly next: Advice }>>

type IdentityFlag = keyof typeof IDENTITY_FLAGS

const serviceUserFindings = (
  { layout }: Desired,
  { service, dataDir }: HostObserved,
): readonly HostFinding[] => {
  // A masked unit names no user, and has its own finding.
  const unit = service.loadState === 'masked' ? undefined : service.unit
  const users = unit && parseUnit(unit.text).filter(({ key }) => key === 'User')
  const user = users === undefined ? dataDir.owner : (users.at(-1)?.value ?? 'root')
  return when(user !== layout.serviceUser, {
    kind: 'service-user-differs',
    problem: `runs as ${user}, expected ${layout.serviceUser}, who could not read its data`,
    next: `set service-user to ${user}, as it runs now`,
    advice: { set: { 'service-user': user } },
  })
}

/**
 * Reports data on a host that is not from the running cluster, and so must not be started. Members that lost
 * their disks may have bootstrapped a new cluster with the old IDs, which depend only on URLs and the token.
 * Raft would not notice that an old member's entries differ.
 *
 * The signs are a member list entry without a client URL and, for a stopped member, a missing entry, another
 * cluster ID, or a raft snapshot ahead of the cluster. File times are no sign, because disks get copied.
 */
export const foreignDataFindings = (
  { layout, members }: Desired,
  member: Member,
  host: HostObserved,
  cluster: ClusterObserved | undefined,
): readonly HostFinding[] => {
  if (cluster === undefined || !host.hasMemberData) return []
  const listed = findListedMember(cluster, member.peerUrl)
  const isStopped = host.service.activeState !== 'active'
  const report = (kind: KindWithoutAdvisedRun, why: string, next: string): readonly HostFinding[] => [
    {
      kind,
      problem: `holds data in ${layout.dataDir}, but ${why}`,
      next: `${keepDataAdvice(layout.dataDir)}; ${next}`,
    },
  ]
  if (listed === undefined) {
    if (!isStopped) return []
    return report(
      'data-of-unlisted-member',
      `no member of ${clusterNamed(cluster.clusterId)} is at ${member.peerUrl}: it is the data of another cluster, or of a member that was removed`,
      'leave the host out of hosts until it is clear whose data that is',
    )
  }
  const { id, clientUrls } = listed
  const entry = `its entry in the member list, member ${id} of ${clusterNamed(cluster.clusterId)},`
  const directories = layout.walDir === '' ? layout.dataDir : `${layout.dataDir} and ${layout.walDir}`
  const replaceAdvice = `decide first whether you need this data or the running cluster's; to replace the member with an empty one, run ${shell`systemctl stop ${layout.serviceName}`} there, move the contents of ${directories} elsewhere, and run again`
  // A member publishes its client URLs once it is up (etcd server/etcdserver/server.go publishV3).
  if (clientUrls.length === 0) {
    if (isServingAs(host, cluster, id)) return []
    const [newer] = newerMinorVersions(host, cluster)
    if (newer !== undefined) {
      return report(
        'data-of-incompletely-listed-member',
        `${entry} has no client URL: etcd ${minorOf(newer)} has either taken that list from a database that 3.5 had left incomplete, or the members that answer bootstrapped the cluster again, without this data`,
        `if the cluster was only being upgraded, start the member on the release that it has (${shell`systemctl start ${layout.serviceName}`}) and run again; otherwise ${replaceAdvice}`,
      )
    }
    const bootstrap = `the ${members.length === 2 ? 'other member' : 'members that answer'} bootstrapped that cluster again, without this data`
    // A member that is added gets a new ID.
    const cause =
      host.dataIdentity?.memberId === id
        ? bootstrap
        : `either the member was removed and added again, or ${bootstrap}`
    return report('data-of-unstarted-member', `${entry} has never started: ${cause}`, replaceAdvice)
  }
  if (!isStopped) return []
  const { dataIdentity } = host
  if (dataIdentity !== undefined && dataIdentity.clusterId !== cluster.clusterId) {
    return report(
      'data-of-other-cluster',
      `it is the data of ${clusterNamed(dataIdentity.clusterId)}, not of the one that answers`,
      replaceAdvice,
    )
  }
  if (!isAheadOfCluster(host, cluster)) return []
  const { term, index } = host.raftSnapshot!
  return report(
    'data-ahead-of-cluster',
    `it is ahead of the running cluster: its newest raft snapshot is at term ${term}, index ${index}, ${describeRaftPosition(cluster)}, so it is from a cluster that was bootstrapped separately with the same IDs`,
    replaceAdvice,
  )
}

const isServingAs = (
  { member, dataIdentity }: HostObserved,
  { statuses = [] }: ClusterObserved,
  id: string,
): boolean =>
  (dataIdentity === undefined || dataIdentity.memberId === id) &&
  statuses.some((status) => status.member === member && status.raft !== undefined)

const newerMinorVersions = (
  { binaries }: HostObserved,
  { statuses = [] }: ClusterObserved,
): readonly string[] => {
  const installed = binaries.etcd?.version ?? ''
  return installed === ''
    ? []
    : statuses.flatMap(({ version }) =>
        version !== '' && compareMinors(version, installed) > 0 ? [version] : [],
      )
}

const keepDataAdvice = (dataDir: string): string =>
  `keep ${dataDir} as it is: it may be the only copy of what was written, and this action will not start etcd on it`

/**
 * Checks whether the host's raft snapshot is ahead of the cluster. It is then from another cluster, because a
 * cluster never loses committed entries.
 */
export const isAheadOfCluster = ({ raftSnapshot }: HostObserved, cluster: ClusterObserved): boolean => {
  const raft = highestRaftPosition(cluster)
  return (
    raft !== undefined &&
    raftSnapshot !== undefined &&
    (BigInt(raftSnapshot.term) > raft.term || BigInt(raftSnapshot.index) > raft.index)
  )
}

/** Returns the highest term and index that any member reports; undefined if none does. */
const highestRaftPosition = ({ statuses = [] }: ClusterObserved) => {
  const positions = statuses.flatMap(({ raft }) => (raft === undefined ? [] : [raft]))
  const highest = (values: readonly bigint[]): bigint =>
    values.reduce((max, value) => (value > max ? value : max))
  return positions.length === 0
    ? undefined
    : {
        term: highest(positions.map(({ term }) => BigInt(term))),
        index: highest(positions.map(({ index }) => BigInt(index))),
      }
}

const describeRaftPosition = (cluster: ClusterObserved): string => {
  const raft = highestRaftPosition(cluster)
  return `and the cluster is at term ${raft?.term}, index ${raft?.index}`
}
