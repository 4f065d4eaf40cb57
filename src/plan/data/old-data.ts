/**
 * Old data is a data directory that a restore, removal or destroy has renamed instead of deleting it. Decides
 * which copy `restore-from` means, and which ones a backup deletes.
 */
import type { OldData } from '../../cluster/data/old-data.js'
import { ageAt } from '../../cluster/data/snapshots.js'
import type { Desired } from '../../cluster/desired.js'
import type { Observed } from '../../cluster/observed.js'
import { inMebibytes } from '../../cluster/sizes.js'
import { Failure } from '../../failure.js'
import { type Message, ofMember } from '../../message.js'
import { count, visibleLine } from '../../text.js'
import { formatAge } from '../../time/format.js'
import type { OldDataRemoval } from '../stages/old-data.js'

/**
 * Returns the old data to restore from, and the other members' copies. Among the copies that were renamed
 * together with `folder`, chooses the one with the highest raft index. `member` limits the search to one
 * host. Throws Failure if no copy is readable, or if `folder` matches several clusters.
 */
export const chooseOldData = (
  found: readonly OldData[],
  { folder, member }: { readonly folder: string; readonly member?: string | undefined },
): { readonly chosen: OldData; readonly others: readonly OldData[] } => {
  const refuse = (why: string, next: string): never => {
    throw new Failure({ what: `cannot restore from ${folder}`, why, next })
  }
  const listed = member === undefined ? found : found.filter((one) => one.member === member)
  const named = listed.filter(({ name, path }) => folder === name || folder === path)
  const first =
    named.find(({ clusterId }) => clusterId !== '') ??
    named[0] ??
    refuse(
      member === undefined ? 'no host has this data' : `${member} does not have this data`,
      'set restore-from to a name or a path that the snapshots operation lists',
    )
  const copies = listed
    .filter((one) => named.includes(one) || (one.time === first.time && one.clusterId === first.clusterId))
    .filter(({ index }) => index !== '')
  if (copies.some(({ clusterId }) => clusterId !== '' && clusterId !== first.clusterId))
    refuse(
      'the hosts have data of several clusters under this name',
      `choose one: ${first.member}:${first.path}`,
    )
  const [chosen, ...others] = copies.toSorted((a, b) => Number(BigInt(b.index) - BigInt(a.index)))
  return chosen
    ? { chosen, others }
    : refuse('it has only a WAL, or its database cannot be read', 'use other data or a snapshot')
}

/**
 * Returns why no old data may be deleted now, such as a member that is down or an unfinished change. In such
 * a state, old data may be the only correct copy.
 */
const whyOldDataMustStay = (observed: Observed): string | undefined => {
  const { hosts, cluster, source: comparison, oldData } = observed
  const unfinished = hosts.find(({ restoring, unconfirmed }) => restoring ?? unconfirmed)
  if (unfinished)
    return `${unfinished.restoring ? 'a restore' : 'a change'} is unfinished on ${unfinished.member}`
  const down = hosts.find(({ service }) => service.activeState !== 'active')
  if (down) return `${down.member} is down`
  if (oldData?.unread.length) return `${oldData.unread.join(', ')} could not be inspected`
  if (cluster?.divergence) return 'the members hold different data'
  const isAlone = cluster?.members.length === 1
  return isAlone || comparison?.kind === 'same' ? undefined : 'the data of the members could not be compared'
}

/** Plans `remove-old-data`: the deletions on each host, and warnings about expired data that is kept. */
export const planOldDataRemoval = (
  { removeOldDataMs: maxAgeMs }: Pick<Desired, 'removeOldDataMs'>,
  observed: Observed,
): { readonly removals: readonly OldDataRemoval[]; readonly warnings: readonly Message[] } => {
  if (maxAgeMs === undefined || observed.oldData === undefined) return { removals: [], warnings: [] }
  const { found, services, now } = observed.oldData
  const expired = found.filter((one) => ageAt(one, now) > maxAgeMs)
  const reason = expired.length > 0 ? whyOldDataMustStay(observed) : undefined
  if (reason) return { removals: [], warnings: [`remove-old-data deletes nothing, because ${reason}`] }
  const removals = Object.entries(services).flatMap(([member, serviceName]) => {
    const deletable = expired.filter((one) => one.member === member && !one.isShared)
    const size = inMebibytes(deletable.reduce((sum, one) => sum + one.size, 0))
    const reason = `${count(deletable.length, 'folder')} with ${size}, renamed more than ${formatAge(maxAgeMs)} ago`
    return deletable.length === 0
      ? []
      : { member, serviceName, paths: deletable.map(({ path }) => path).sort(), reason }
  })
  const warnings = expired
    .filter(({ isShared }) => isShared)
    .map(({ member, path }) =>
      ofMember(
        member,
        `${visibleLine(path)} stays, because another service has used that directory too; remove it manually if nobody needs it`,
      ),
    )
  return { removals, warnings }
}
