import { type AtOdds, findRaftMismatch } from '../../cluster/status/raft-members.js'
import type { HealthVerdict } from '../../health/verdict.js'
import type { Site } from '../../host/site.js'
import { askRaftMembers } from '../../observe/raft-members.js'

/**
 * Finds the members whose raft disagrees with the member list. It never rejects: a
 * member that does not respond is reported elsewhere.
 */
export const findRaftMismatches = async (
  { endpoints, members }: HealthVerdict,
  sites: readonly Site[],
): Promise<readonly AtOdds[]> => {
  // Without a quorum there is no member list.
  if (members.length === 0) return []
  const replies = await Promise.all(
    endpoints.map(async ({ name, version }) => {
      const site = sites.find(({ member }) => member === name)
      const seen = site && (await askRaftMembers(site, version).catch(() => undefined))
      return findRaftMismatch(name, seen, members)
    }),
  )
  return replies.filter((mismatch) => mismatch !== undefined)
}
