import type { DefragThreshold } from '../../cluster/desired.js'
import { inMebibytes } from '../../cluster/sizes.js'
import { recoversFromNoSpace, newestReportedRevision, estimateDefragGain } from '../state/database.js'
import type { StageDefinition } from './definition.js'

declare module '../stage.js' {
  interface StageItems {
    readonly compact: Item
    readonly defragment: RollingItem
    readonly disarm: Item
  }
}

export const describeThreshold = ({ unusedShare, unusedBytes }: DefragThreshold): string =>
  `${Math.round(unusedShare * 100)} % and ${inMebibytes(unusedBytes)}`

export const compact: StageDefinition<'compact'> = {
  kind: 'compact',
  description: 'Deletes the history of a full database. Every key keeps its newest value.',
  label: { mark: '-', action: 'compact the history of', noun: 'member', irreversible: true },
  writes: true,
  plan: ({ desired, observed }) => {
    if (!recoversFromNoSpace(desired, observed)) return []
    const reason = `to revision ${newestReportedRevision(observed)}, the newest one: all history is removed, because that frees the most space, and every key keeps its newest value`
    return (observed.cluster?.statuses ?? []).map(({ member }) => ({ member, reason }))
  },
}

/** Selects all members after a compaction, else those at the threshold or whose database file was deleted. */
export const defragment: StageDefinition<'defragment'> = {
  kind: 'defragment',
  description: 'Rewrites the database of one member at a time without its unused space, the leader last.',
  label: { mark: '~', action: 'defragment', noun: 'member', oneAtATime: true },
  writes: true,
  plan: ({ desired, observed }) => {
    const isAfterCompaction = recoversFromNoSpace(desired, observed)
    const selected = (observed.cluster?.statuses ?? [])
      .map((status) => estimateDefragGain(desired.defrag.threshold, status))
      .map((gain) =>
        observed.hosts.some(
          ({ member, deletedOpenFile }) => member === gain.member && deletedOpenFile?.isRewritable,
        )
          ? { ...gain, isWorthwhile: true, clause: 'its database file was deleted' }
          : gain,
      )
      .filter(({ isWorthwhile }) => isWorthwhile || isAfterCompaction)
    return [
      ...selected.filter(({ isLeader }) => !isLeader),
      ...selected.filter(({ isLeader }) => isLeader),
    ].map(({ member, clause, isLeader }) => ({
      member,
      reason: `${clause}${isAfterCompaction ? ' before the compaction' : ''}`,
      ...(isLeader && { turn: 'last' as const }),
    }))
  },
}

/** Every database must be below its quota first, or the next write would raise the alarm again. */
export const disarm: StageDefinition<'disarm'> = {
  kind: 'disarm',
  description: 'Disarms the NOSPACE alarm, and verifies that writes succeed.',
  label: { mark: '~', action: 'disarm the alarm on', noun: 'member' },
  writes: true,
  plan: ({ desired, observed }) => {
    const { cluster } = observed
    if (!recoversFromNoSpace(desired, observed)) return []
    const alarmedMembers = (cluster?.alarms ?? []).map(({ memberId }) => ({
      memberId,
      name: cluster?.members.find(({ id }) => id === memberId)?.name,
    }))
    // etcd keeps the alarm of a removed member (etcd issue 14379). Any member can disarm it.
    return alarmedMembers.map(({ memberId, name }) => ({
      member: name || desired.members[0]!.name,
      reason: `the alarm NOSPACE${name ? '' : ` of member ${memberId || 0}, which no longer exists`}; then a key is written to check that writes work`,
    }))
  },
}
