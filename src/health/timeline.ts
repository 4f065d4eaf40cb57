/** Derives from a member's journal when it was out of service, and why. Times are the host's, in epoch ms. */
import { quorumOf } from '../cluster/member.js'

/** An outage is reported for this long after its end, so that an hourly check sees it. */
export const RECENT_OUTAGE_MINUTES = 60

type UnitEvent = 'booted' | 'starting' | 'started' | 'stopping' | 'crashed'
/** etcd-deploy's own journal entries. A change stops the member once, and a rollback up to twice. */
type DeployEvent = 'changed' | 'rolled-back'
/** At each start, raft is `created` without data or `loaded` with it, and then has no leader. */
type RaftEvent = 'created' | 'loaded' | 'lost-leader' | 'found-leader' | 'changed-leader'

export interface JournalEvent {
  /** `transfer`: a leader handed its leadership to this member. `raised` and `disarmed` refer to `alarm`. */
  readonly type: UnitEvent | DeployEvent | RaftEvent | 'transfer' | 'became-leader' | 'raised' | 'disarmed'
  readonly at: number
  /** For `booted`: the last time at which the host is known to have been up before this boot. */
  readonly aliveAt?: number
  readonly alarm?: string
}

export interface MemberJournal {
  /** The start of the period to report on: one hour before the journal was read. */
  readonly since: number
  /** How far back etcd's log lines were read, but never before `since`. Undefined if there are no lines. */
  readonly loggedSince: number | undefined
  /** Oldest first. Events of systemd and etcd-deploy may be older than `since`. */
  readonly events: readonly JournalEvent[]
  /** Writes that took 4 s or more, whether or not they succeeded. At most one ends in each second. */
  readonly slowWrites: readonly Span[]
  readonly defragmentations: readonly Span[]
}

export interface Span {
  readonly from: number
  /** Infinity if it has not ended. */
  readonly to: number
}

/** A period in which a member served no requests. */
export interface Downtime extends Span {
  /** `unknown`: the journal has the start, but not how the process before it ended. */
  readonly reason: 'no-leader' | 'stop' | 'reboot' | 'crash' | 'power-loss' | 'unknown'
  /** A power loss leaves no journal entry, so it began at some time between `earliest` and `from`. */
  readonly earliest?: number | undefined
  readonly isByDeploy?: boolean
}

/** Returns the events, without those from before a newly created member first had a leader. */
export const eventsSinceJoin = ({ events }: MemberJournal): readonly JournalEvent[] => {
  const created = events.findLastIndex(({ type }) => type === 'created')
  if (created < 0) return events
  const joined = events.findIndex(({ type }, index) => index > created && type === 'found-leader')
  return joined < 0 ? [] : events.slice(joined + 1)
}

export const isNewMember = ({ events }: MemberJournal): boolean =>
  events.some(({ type }) => type === 'created')

const CLEAN_STOP_REASONS: readonly Downtime['reason'][] = ['stop', 'reboot', 'unknown']

/** Returns the downtimes that lasted into the last hour, oldest first. */
export const findDowntimes = (journal: MemberJournal): readonly Downtime[] => {
  const downtimes: Downtime[] = []
  const ongoingReason = () => (downtimes.at(-1)?.to === Infinity ? downtimes.at(-1)!.reason : undefined)
  const updateLast = (change: Partial<Downtime>): void =>
    void downtimes.push({ ...downtimes.pop()!, ...change })
  const begin = (reason: Downtime['reason'], from: number, earliest?: number): void => {
    if (ongoingReason() === 'no-leader') updateLast({ to: earliest ?? from })
    if (!ongoingReason()) downtimes.push({ reason, from, to: Infinity, earliest })
  }
  // A boot without a preceding stop is a power loss only if the unit had started before. An earlier event
  // does not show that, because etcd-deploy's own entries can precede the unit's first start.
  const firstStartAt = journal.events.find(({ type }) => type === 'started')?.at ?? Infinity
  const firstRaftEvent = journal.events.find(({ type }) => /^(?:created|loaded|\w+-leader)$/.test(type))
  for (const event of eventsSinceJoin(journal)) {
    const { type, at, aliveAt } = event
    // An `unknown` downtime begins when raft loads its data, so like `no-leader` it ends with a leader.
    const [ongoing, waitsForLeader] = [
      ongoingReason(),
      ['no-leader', 'unknown'].includes(ongoingReason() ?? ''),
    ]
    if (type === 'stopping') begin('stop', at)
    else if (type === 'crashed') begin('crash', at)
    else if (type === 'booted' && ongoing === 'stop') updateLast({ reason: 'reboot' })
    else if (type === 'booted' && firstStartAt < at) begin('power-loss', at, aliveAt)
    else if (type === 'started' && ongoing && !waitsForLeader) updateLast({ to: at })
    // Without an earlier downtime, the journal does not show the stop that preceded this start.
    else if (type === 'loaded' && !ongoing) begin(downtimes.length === 0 ? 'unknown' : 'no-leader', at)
    else if (type === 'lost-leader' && !ongoing) begin('no-leader', at)
    else if (type === 'found-leader' && waitsForLeader) updateLast({ to: at })
    // raft logs this only after a period without a leader, so that period began before the oldest line.
    else if (type === 'found-leader' && !ongoing && event === firstRaftEvent)
      downtimes.push({ reason: 'no-leader', from: journal.loggedSince ?? at, to: at })
    else if (type === 'changed' || type === 'rolled-back')
      for (const stop of downtimes
        .filter(({ reason }) => reason !== 'no-leader')
        .slice(type === 'changed' ? -1 : -2))
        if (CLEAN_STOP_REASONS.includes(stop.reason))
          downtimes[downtimes.indexOf(stop)] = { ...stop, isByDeploy: true }
  }
  return downtimes.filter(({ to }) => to >= journal.since)
}

export const overlaps = (a: Span, b: Span): boolean => a.from < b.to && b.from < a.to

/** Returns the periods in which too many members were down for a quorum. Takes one list for each member. */
export const timesWithoutQuorum = (members: readonly (readonly Span[])[]): readonly Span[] => {
  const tolerated = members.length - quorumOf(members.length)
  const times = [...new Set(members.flat().flatMap(({ from, to }) => [from, to]))].sort((a, b) => a - b)
  const isLostAt = (time: number | undefined): boolean =>
    time !== undefined &&
    members.filter((spans) => spans.some(({ from, to }) => from <= time && time < to)).length > tolerated
  const edges = times.filter((time, index) => isLostAt(time) !== isLostAt(times[index - 1]))
  return edges.flatMap((from, index) => (index % 2 === 0 ? { from, to: edges[index + 1]! } : []))
}
