/** Compares all keys of the member that provides a snapshot with those of the other members. */
import type { SourceCompared } from '../cluster/data/snapshots.js'
import { hasPeerAddress, type Member } from '../cluster/member.js'
import type { ClusterObserved } from '../cluster/observed.js'
import type { DataCompared } from '../cluster/status/divergence.js'
import type { Site } from '../host/site.js'
import { compareAllKeys, type DataMember, type DataSource, dataSourceOn } from './data.js'
import { queryEndpoint, STATUS } from './query.js'

/** Returns the listed members that are not in `reached`. They are queried from the host of `site`. */
export const unreachedMembers = (
  cluster: ClusterObserved,
  reached: readonly Pick<Member, 'peerUrl'>[],
  site: Site,
): readonly DataSource[] =>
  cluster.members
    .filter((row) => !reached.some(({ peerUrl }) => hasPeerAddress(row, peerUrl)))
    .flatMap(({ name, clientUrls: [clientUrl] }) =>
      clientUrl === undefined ? [] : dataSourceOn(site, { name, clientUrl }),
    )

/**
 * Compares the member named `source` with the other voters in `members` that serve. `voters` is the number
 * of voters in the cluster. Changes nothing, and rejects only if `signal` is aborted.
 */
export const compareSnapshotSource = async (
  source: string,
  members: readonly DataSource[],
  { voters, ...options }: { readonly voters: number } & Parameters<typeof compareAllKeys>[1],
): Promise<DataCompared> => {
  if (members.length < 2)
    return { unknown: voters > 1 ? 'no other member can be queried' : 'there is no other member' }
  const answers = await Promise.all(members.map(({ route }) => queryEndpoint(route, STATUS)))
  const own = answers[members.findIndex(({ name }) => name === source)]!
  if (!own.ok) return { unknown: `${source}: ${own.reason}` }
  const seenIds = new Set([own.value.memberId])
  const reasons: string[] = []
  const serving = members.flatMap((member, index): readonly DataMember[] => {
    const answer = answers[index]!
    const skip = (reason: string) => (reasons.push(`${member.name}${reason}`), [])
    if (!answer.ok) return skip(`: ${answer.reason}`)
    const { clusterId, isLearner, memberId, leader } = answer.value
    if (answer !== own && (clusterId !== own.value.clusterId || isLearner || seenIds.has(memberId)))
      return skip(' is not another voter of this cluster')
    if (answer !== own && leader === '') return skip(' sees no leader')
    seenIds.add(memberId)
    return [{ ...member, status: answer.value }]
  })
  return serving.length < 2 ? { unknown: reasons.join('; ') } : compareAllKeys(serving, options)
}

/** Returns what a comparison of all keys shows about one member. After a divergence, that is its own side. */
export const comparisonOfSource = (source: string, compared: DataCompared): SourceCompared => {
  if (compared.unknown !== undefined) return { kind: 'unknown', reason: compared.unknown }
  const groups = compared.divergence?.sides.map(({ members }) => members) ?? [compared.matching ?? []]
  const members = groups.find((group) => group.length > 1 && group.includes(source))
  if (members && !compared.isPartial) return { kind: 'same', members, keys: compared.keys }
  return {
    kind: 'unknown',
    reason: ('unread' in compared && compared.unread) || 'no other member agrees with it',
  }
}
