import { hasStaleRaftBug, findRaftMismatch } from '../../cluster/status/raft-members.js'
import type { DetailReadings } from '../../health/readings.js'
import type { HealthVerdict } from '../../health/verdict.js'
import type { Site } from '../../host/site.js'
import { fetchAndObserveRaft } from '../../observe/raft-members.js'

/** Finds the members whose raft membership differs from the member list, or is unknown. Never rejects. */
export const findRaftMismatches = async (
  { endpoints, members }: HealthVerdict,
  sites: readonly Site[],
): Promise<Pick<DetailReadings, 'raftMismatches' | 'membersWithUnreadRaft'>> => {
  const replies = await Promise.all(
    endpoints.map(async ({ name, version }) => {
      // Without a quorum there is no member list.
      const site = members.length > 0 ? sites.find(({ member }) => member === name) : undefined
      const raft = site && (await fetchAndObserveRaft(site, version).catch(() => undefined))
      return { name, raft, mayDisagree: version === '' || hasStaleRaftBug(version) }
    }),
  )
  return {
    raftMismatches: replies.flatMap(({ name, raft }) => findRaftMismatch(name, raft, members) ?? []),
    membersWithUnreadRaft: replies.flatMap(({ name, raft, mayDisagree }) =>
      mayDisagree && !raft ? name : [],
    ),
  }
}
