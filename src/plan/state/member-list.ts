import { shell } from '../../advised-command.js'
import { type Desired, layoutOf, stayingAndLeavingMembers } from '../../cluster/desired.js'
import { policyOf } from '../../cluster/layout-policy.js'
import { type Member, urlHostname, hasPeerUrl } from '../../cluster/member.js'
import { clusterNamed, type ClusterObserved } from '../../cluster/observed.js'
import type { MemberListed } from '../../cluster/status/answers.js'
import type { KindWithoutAdvisedRun } from '../finding-kind.js'
import { when } from '../findings.js'
import type { FindingSubject, Remedy } from '../plan.js'

/** One difference between the member list and `hosts`. `detail` is a clause about its subject. */
export interface MembershipDifference {
  /** The kind of the finding that reports this difference. */
  readonly kind: KindWithoutAdvisedRun
  readonly about: FindingSubject
  readonly detail: string
  /** The remedy, if it is not a change of `hosts`. */
  readonly next?: string
}

/**
 * Compares the member list with `hosts`. Members are matched by peer URL, because an unstarted one has no
 * name, and a restart can change a name.
 */
export const membershipDifferences = (
  desired: Desired,
  cluster: ClusterObserved,
): readonly MembershipDifference[] => {
  const { members } = desired
  const extra = cluster.members.filter(
    (listed) => !members.some(({ peerUrl }) => hasPeerUrl(listed, peerUrl)),
  )
  return [
    ...members.flatMap((member): readonly MembershipDifference[] => {
      const listed = findListedMember(cluster, member.peerUrl)
      if (listed !== undefined) {
        return entryDifferences(desired, listed, member).map((difference) => ({
          ...difference,
          about: { kind: 'requested-member', member },
        }))
      }
      const moved = extra.find(({ name }) => name === member.name)
      const detail = moved
        ? `is in the member list with the peer URL ${moved.peerUrls.join(', ')}, expected ${member.peerUrl}`
        : `is not a member of ${clusterNamed(cluster.clusterId)}`
      const kind = moved ? 'peer-url-differs' : 'not-a-member'
      return [{ kind, about: { kind: 'requested-member', member }, detail }]
    }),
    ...extra
      .filter(({ name }) => name === '' || !members.some((member) => member.name === name))
      .map((row): MembershipDifference => ({
        kind: 'not-in-hosts',
        about: { kind: 'listed-member', row },
        detail: 'is in the member list but not in hosts',
      })),
  ]
}

export const findListedMember = ({ members }: ClusterObserved, peerUrl: string): MemberListed | undefined =>
  members.find((listed) => hasPeerUrl(listed, peerUrl))

const FINISH_ADDING = 'keep it in hosts, fix the other problems, and deploy again, which finishes adding it'

/**
 * Returns how an entry differs from a started voter with the member's name. This action's unit listens at one
 * peer URL. Another tool's member may have more, as with IPv4 and IPv6, and keeps them.
 */
const entryDifferences = (
  desired: Desired,
  { id, name, isLearner, peerUrls }: MemberListed,
  member: Member,
): readonly Omit<MembershipDifference, 'about'>[] => [
  ...when(name === '', {
    kind: 'never-started',
    detail: `was added as member ${id} but has never started`,
    next: FINISH_ADDING,
  }),
  ...when(name !== '' && name !== member.name, {
    kind: 'name-differs',
    detail: `is named ${name} in the member list`,
  }),
  ...when(isLearner, {
    kind: 'learner',
    detail: `is a learner (member ${id}), not a voter`,
    next: FINISH_ADDING,
  }),
  ...when(peerUrls.length > 1 && policyOf(layoutOf(desired, member)).setsAddresses, {
    kind: 'several-peer-urls',
    detail: `has several peer URLs in the member list: ${peerUrls.join(', ')}`,
    next: `this action's layout has one: ${shell`etcdctl member update ${id} --peer-urls=${member.peerUrl}`}`,
  }),
]

/** Checks whether a member has the name or the peer address of a listed entry, whatever the ports. */
export const matchesNameOrAddress = ({ name, peerUrl }: Member, row: MemberListed): boolean =>
  row.name === name || row.peerUrls.map(urlHostname).includes(urlHostname(peerUrl))

/**
 * Advises a first deploy with a listed member's current peer port, if `hosts` has the member with another
 * port. A member without data is recognized only by its listed URL. Returns undefined if no line of `hosts`
 * has its address.
 */
export const oldPortAdvice = (
  desired: Pick<Desired, 'members' | 'leaving'>,
  { peerUrls: [url = ''] }: Pick<MemberListed, 'peerUrls'>,
): Remedy | undefined => {
  const withoutPort = (text: string): string => text.slice(0, text.lastIndexOf(':') + 1)
  if (!stayingAndLeavingMembers(desired).some(({ peerUrl }) => withoutPort(peerUrl) === withoutPort(url)))
    return undefined
  const port = url.slice(withoutPort(url).length)
  return {
    next: `its host is in hosts with another port: first deploy with peer-port ${port}, then change the port in another run`,
    advice: { set: { 'peer-port': port }, isFirst: true },
  }
}
