import type { MemberListed } from '../../cluster/answers.js'
import { type Desired, everyoneIn } from '../../cluster/desired.js'
import { bareHost, type Member } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { ClusterObserved, Observed } from '../../cluster/observed.js'
import { walFolder } from '../../cluster/places.js'
import { listensAt, runningSettings, settingOf, unitSettings } from '../../etcd/settings.js'
import { sortSans } from '../../pki/der.js'
import { blocked } from '../blocked.js'
import { hostOf } from '../evidence.js'
import { listedAt } from '../membership.js'
import { type Finding, type Plan, aboutMembers } from '../plan.js'

/** A member of which nothing is known but its row in the member list; its host is never logged in to. */
export const memberOfRow = ({ id, name, peerUrls, clientUrls }: MemberListed): Member => {
  const [peerUrl = ''] = peerUrls
  const host = URL.canParse(peerUrl) ? bareHost(new URL(peerUrl).hostname) : ''
  return {
    name: name || id,
    address: host,
    clientUrl: clientUrls[0] ?? '',
    peerUrl,
    ssh: { user: '', host, port: 0 },
  }
}

/** A voter whose host has its data, and another address or peer port than the member list. */
export interface Moved {
  readonly member: Member
  readonly row: MemberListed
  /** It serves all the same, at the old one. */
  readonly up: boolean
}

/**
 * Members that are to move. Learners are none of them: before 3.5.31 and 3.6.12, and in all of 3.4, `etcdctl member update` also makes a learner a voter in
 * the member list (etcd server/etcdserver/api/membership/cluster.go, UpdateRaftAttributes). They are removed and added again.
 */
export const movedIn = (desired: Desired, observed: Observed): readonly Moved[] => {
  const { cluster, hosts } = observed
  if (cluster === undefined) return []
  return desired.members.flatMap((member) => {
    const host = hosts.find((candidate) => candidate.member === member.name)
    const row = host && rowOfHost(desired, host, cluster)
    if (row === undefined || row.isLearner) return []
    if (listedAt(cluster, member.peerUrl)) return []
    // One without peers tells alone.
    const tells = cluster.statuses?.some((status) => status.member === member.name) === true
    return [{ member, row, up: tells || hosts.some(({ peers }) => peers?.includes(row.id) === true) }]
  })
}

/**
 * Finds the row of a host's member by the ids in its data. Data that is still to be moved was not read. Then
 * the row must have the member's name, and the peer URL at which its service listens.
 */
const rowOfHost = (
  { layout }: Desired,
  host: HostObserved,
  { clusterId, members }: ClusterObserved,
): MemberListed | undefined => {
  const { dataOf, unitHolds } = host
  if (dataOf) return members.find(({ id }) => id === dataOf.memberId && clusterId === dataOf.clusterId)
  const settings = runningSettings(host) ?? (unitHolds?.length ? unitSettings(host) : undefined)
  if (settings === undefined) return undefined
  const isInPlace =
    settingOf('data-dir', settings).value === layout.dataDir &&
    (settingOf('wal-dir', settings).value ?? '') === walFolder(layout)
  return isInPlace
    ? undefined
    : members.find(
        ({ name, peerUrls }) => name === host.member && peerUrls.some((url) => listensAt(settings, url)),
      )
}

/** Checks whether a member could still serve at the address at which it is listed. */
export const hasOldAddress = (observed: Observed, { member, row, up }: Moved): boolean => {
  const { address } = memberOfRow(row)
  return up || address === member.address || hostOf(observed, member).addresses?.includes(address) === true
}

/**
 * The refusal to move members that would be cut off, or that have another name. A host that keeps its old address goes on connecting from there, and its peers
 * hold that address against its certificate (etcd client/pkg/transport/listener_tls.go, checkCertSAN). undefined where nothing is in the way.
 */
export const refusalOfMoving = (
  desired: Desired,
  observed: Observed,
  moved: readonly Moved[],
): Plan | undefined => {
  const { cluster } = observed
  const { ips } = sortSans(desired.certificates.sans)
  const hasPeers = cluster !== undefined && cluster.members.length > 1
  const findings = moved.flatMap((of): readonly Finding[] => {
    const { member, row, up } = of
    const [old] = sortSans([memberOfRow(row).address]).ips
    const isCovered = old === undefined || old === member.address || ips.includes(old)
    return [
      ...nameFindings(of),
      ...(!up || !hasPeers || isCovered
        ? []
        : [
            {
              about: { kind: 'asked', member } as const,
              problem: `its host still has ${old}, and will connect to the others from there, who would refuse a certificate without it`,
              next: `add ${old} to certificate-sans, and take it out once the host has that address no more`,
            },
          ]),
    ]
  })
  findings.push(...leavingFindings(desired, observed))
  return findings.length === 0 ? undefined : blocked('members cannot get other addresses now', { findings })
}

/** Finds members marked to leave that a new `peer-port` hides, because rows are found by their peer URL. */
const leavingFindings = (desired: Desired, observed: Observed): readonly Finding[] =>
  movedIn({ ...desired, members: desired.prune ? [] : (desired.leaving ?? []) }, observed).map(
    ({ member, row }) => ({
      kind: 'leaving-member-moves',
      about: aboutMembers(member.name),
      problem: `is marked to leave, but is listed at ${row.peerUrls.join(', ')}, not at ${member.peerUrl}`,
      next: 'remove it first, with its old address and peer-port; change addresses and ports in a second run',
    }),
  )

const nameFindings = ({ member, row }: Moved): readonly Finding[] =>
  row.name === member.name
    ? []
    : [
        {
          about: { kind: 'asked', member },
          problem: `holds the data of ${row.name}, member ${row.id}, which is listed at ${row.peerUrls.join(', ')}`,
          next: `to move that member there, write name=${row.name} behind its new address`,
        },
      ]

/** The same members, with those that have moved where they have been. */
export const inOldPlaces = (desired: Desired, moved: readonly Moved[]): Desired => ({
  ...desired,
  members: desired.members.map((member) => {
    const was = moved.find((of) => of.member.name === member.name)
    return was ? { ...memberOfRow(was.row), name: member.name, ssh: member.ssh } : member
  }),
})

/** The same world, with those that have moved in the member list where they are to be: their restart brings them there, and changes the list along with it. */
export const inNewPlaces = (observed: Observed, moved: readonly Moved[]): Observed =>
  observed.cluster === undefined || moved.length === 0
    ? observed
    : {
        ...observed,
        cluster: {
          ...observed.cluster,
          members: observed.cluster.members.map((row) => {
            const to = moved.find((of) => of.row.id === row.id)
            return to ? { ...row, peerUrls: [to.member.peerUrl] } : row
          }),
        },
      }

/**
 * The refusal to go on where a host whose etcd does not run holds the data of a member which is elsewhere: a disk was cloned, or a directory copied from
 * another host. etcd takes its id from its data, and a member in two places votes twice: two could lead at once, and acknowledged writes be lost. undefined
 * where none does.
 */
export const refusalOfCopies = (desired: Desired, observed: Observed): Plan | undefined => {
  const findings = copyFindings(desired, observed)
  return findings.length === 0 ? undefined : blocked('a member would be in two places at once', { findings })
}

const copyFindings = (desired: Desired, observed: Observed): readonly Finding[] =>
  everyoneIn(desired).flatMap((member) => {
    const host = hostOf(observed, member)
    const copied = host.service.activeState === 'active' ? undefined : whyCopied(observed, member, host)
    const { dataDir, walDir } = desired.layout
    return copied === undefined
      ? []
      : [
          {
            about: aboutMembers(member.name),
            problem: `${copied}; started with them, it would vote a second time for that member`,
            next: `do not start etcd there; move what is in ${dataDir}${walDir && ` and ${walDir}`} elsewhere, and run again`,
          },
        ]
  })

/** A clause that follows its name; undefined where its data are its own, for all that anybody can tell. */
const whyCopied = (
  { cluster, hosts }: Observed,
  member: Member,
  { dataOf }: HostObserved,
): string | undefined => {
  if (dataOf === undefined) return undefined
  const twin = hosts.find(
    (other) =>
      other.member !== member.name &&
      other.dataOf?.memberId === dataOf.memberId &&
      other.dataOf.clusterId === dataOf.clusterId,
  )
  if (cluster === undefined) return twin && `holds the data of the same member as ${twin.member}`
  const owner = cluster.members.find(({ id }) => id === dataOf.memberId)
  const seat = listedAt(cluster, member.peerUrl)
  if (owner === undefined || owner === seat || dataOf.clusterId !== cluster.clusterId) return undefined
  // Without a seat of its own here it may have moved, but not while it serves where it was.
  const isElsewhere = seat ?? twin ?? hosts.find(({ peers }) => peers?.includes(owner.id))
  return (
    isElsewhere &&
    `holds a copy of the data of ${owner.name || owner.id}, which is at ${owner.peerUrls.join(', ')}`
  )
}
