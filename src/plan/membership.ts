import type { MemberListed } from '../cluster/answers.js'
import type { Desired } from '../cluster/desired.js'
import { clusterNamed, type ClusterObserved } from '../cluster/observed.js'
import type { About } from './plan.js'

/** One way in which the member list is not what `hosts` asks for; `detail` is a clause about it. */
export interface MembershipDifference {
  /** The kind of the finding that reports this difference. */
  readonly kind: string
  readonly about: About
  readonly detail: string
}

/**
 * How the member list of the cluster differs from `hosts`. Members are told by their peer URL: an unstarted one has no
 * name, and a name changes with a restart.
 */
export const membershipDifferences = (
  { members }: Desired,
  cluster: ClusterObserved,
): readonly MembershipDifference[] => {
  const extra = cluster.members.filter(
    (listed) => !members.some(({ peerUrl }) => hasPeerUrl(listed, peerUrl)),
  )
  return [
    ...members.flatMap((member): readonly MembershipDifference[] => {
      const listed = listedAt(cluster, member.peerUrl)
      if (listed !== undefined) {
        return stateOf(listed, member.name).map((difference) => ({
          ...difference,
          about: { kind: 'asked', member },
        }))
      }
      const moved = extra.find(({ name }) => name === member.name)
      const detail = moved
        ? `is in the member list with the peer URL ${moved.peerUrls.join(', ')}, expected ${member.peerUrl}`
        : `is not a member of ${clusterNamed(cluster.clusterId)}`
      return [{ kind: moved ? 'peer-url-differs' : 'not-a-member', about: { kind: 'asked', member }, detail }]
    }),
    ...extra
      .filter(({ name }) => name === '' || !members.some((member) => member.name === name))
      .map((row): MembershipDifference => ({
        kind: 'not-in-hosts',
        about: { kind: 'listed', row },
        detail: 'is in the member list but not in hosts',
      })),
  ]
}

/** The row of the member list with this peer URL. */
export const listedAt = ({ members }: ClusterObserved, peerUrl: string): MemberListed | undefined =>
  members.find((listed) => hasPeerUrl(listed, peerUrl))

const stateOf = (
  { id, name, isLearner, peerUrls }: MemberListed,
  wantedName: string,
): readonly Omit<MembershipDifference, 'about'>[] => [
  ...(name === ''
    ? [{ kind: 'never-started', detail: `was added as member ${id} but has never started` }]
    : []),
  ...(name !== '' && name !== wantedName
    ? [{ kind: 'name-differs', detail: `is named ${name} in the member list` }]
    : []),
  ...(isLearner ? [{ kind: 'learner', detail: `is a learner (member ${id}), not a voter` }] : []),
  ...(peerUrls.length > 1
    ? [
        {
          kind: 'several-peer-urls',
          detail: `has several peer URLs in the member list: ${peerUrls.join(', ')}`,
        },
      ]
    : []),
]

/** IPv6 addresses have several spellings, and host names do not care for case. */
const hasPeerUrl = ({ peerUrls }: MemberListed, url: string): boolean =>
  peerUrls.some((peer) => canonical(peer) === canonical(url))

const canonical = (url: string): string => (URL.canParse(url) ? new URL(url).href : url)
