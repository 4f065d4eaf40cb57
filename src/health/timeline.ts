/** Derives from a member's journal when it was out of service, and why. Times are the host's, in epoch ms. */
import { quorumOf } from '../cluster/member.js'

/** An outage is reported for this long after its end, so that an hourly check sees it. */
export const RECENT_OUTAGE_MINUTES = 60

type UnitEvent = 'booted' | 'starting' | 'started' | 'stopping' | 'crashed'
/** A run of etcd-deploy has stopped the member once for a change, or up to twice for a rollback. */
type OwnEvent = 'changed' | 'rolled-back'
/** At each start, raft is `created` without data or `loaded` with it, and then has no leader. */
type RaftEvent = 'created' | 'loaded' | 'lost-leader' | 'found-leader' | 'changed-leader'

export interface JournalEvent {
  readonly type: UnitEvent | OwnEvent | RaftEvent | 'transfer' | 'became-leader' | 'raised' | 'disarmed'
  readonly at: number
  /** For `booted`: the last sign that the host was up before. */
  readonly aliveAt?: number
  readonly alarm?: string
}

export interface MemberJournal {
  /** The start of the last hour. */
  readonly since: number
  /** How far back etcd's own lines were read, at most to `since`. Undefined if the journal has none. */
  readonly loggedSince: number | undefined
  /** Oldest first. Those of systemd and etcd-deploy may be older than `since`. */
  readonly events: readonly JournalEvent[]
}

export interface Span {
  readonly from: number
  /** Infinity if it has not ended. */
  readonly to: number
}

/** A time in which a member served no requests. */
export interface Absence extends Span {
  /** `unknown`: the journal has the start, but not how the process before it ended. */
  readonly reason: 'no-leader' | 'stop' | 'reboot' | 'crash' | 'power-loss' | 'unknown'
  /** A power loss leaves no entry, so it began at some time between this and `from`. */
  readonly earliest?: number | undefined
  readonly isOurs?: boolean
}

/** Returns the events since a new member first had a leader, or all of them for an older member. */
export const eventsOfMember = ({ events }: MemberJournal): readonly JournalEvent[] => {
  const created = events.findLastIndex(({ type }) => type === 'created')
  if (created < 0) return events
  const joined = events.findIndex(({ type }, index) => index > created && type === 'found-leader')
  return joined < 0 ? [] : events.slice(joined + 1)
}

export const isNewMember = ({ events }: MemberJournal): boolean =>
  events.some(({ type }) => type === 'created')

const ORDERLY: readonly Absence['reason'][] = ['stop', 'reboot', 'unknown']

/** Returns the absences that lasted into the last hour, oldest first. */
export const absencesIn = (journal: MemberJournal): readonly Absence[] => {
  const all: Absence[] = []
  const openReason = () => (all.at(-1)?.to === Infinity ? all.at(-1)!.reason : undefined)
  const amend = (change: Partial<Absence>): void => void all.push({ ...all.pop()!, ...change })
  const begin = (reason: Absence['reason'], from: number, earliest?: number): void => {
    if (openReason() === 'no-leader') amend({ to: earliest ?? from })
    if (!openReason()) all.push({ reason, from, to: Infinity, earliest })
  }
  // The entries of runs can be older than the unit.
  const firstStart = journal.events.find(({ type }) => type === 'started')?.at ?? Infinity
  const firstOfRaft = journal.events.find(({ type }) => /^(?:created|loaded|\w+-leader)$/.test(type))
  for (const event of eventsOfMember(journal)) {
    const { type, at, aliveAt } = event
    const [open, waitsForLeader] = [openReason(), ['no-leader', 'unknown'].includes(openReason() ?? '')]
    if (type === 'stopping') begin('stop', at)
    else if (type === 'crashed') begin('crash', at)
    else if (type === 'booted' && open === 'stop') amend({ reason: 'reboot' })
    else if (type === 'booted' && firstStart < at) begin('power-loss', at, aliveAt)
    else if (type === 'started' && open && !waitsForLeader) amend({ to: at })
    else if (type === 'loaded' && !open) begin(all.length === 0 ? 'unknown' : 'no-leader', at)
    else if (type === 'lost-leader' && !open) begin('no-leader', at)
    else if (type === 'found-leader' && waitsForLeader) amend({ to: at })
    // raft logs this only after a time without a leader, which therefore began before the oldest line.
    else if (type === 'found-leader' && !open && event === firstOfRaft)
      all.push({ reason: 'no-leader', from: journal.loggedSince ?? at, to: at })
    else if (type === 'changed' || type === 'rolled-back')
      for (const own of all
        .filter(({ reason }) => reason !== 'no-leader')
        .slice(type === 'changed' ? -1 : -2))
        if (ORDERLY.includes(own.reason)) all[all.indexOf(own)] = { ...own, isOurs: true }
  }
  return all.filter(({ to }) => to >= journal.since)
}

export const overlaps = (a: Span, b: Span): boolean => a.from < b.to && b.from < a.to

/** Returns the times in which too many members were absent for a quorum. `members` has a list for each. */
export const timesWithoutQuorum = (members: readonly (readonly Span[])[]): readonly Span[] => {
  const tolerated = members.length - quorumOf(members.length)
  const times = [...new Set(members.flat().flatMap(({ from, to }) => [from, to]))].sort((a, b) => a - b)
  const isLostAt = (time: number | undefined): boolean =>
    time !== undefined &&
    members.filter((spans) => spans.some(({ from, to }) => from <= time && time < to)).length > tolerated
  const edges = times.filter((time, index) => isLostAt(time) !== isLostAt(times[index - 1]))
  return edges.flatMap((from, index) => (index % 2 === 0 ? { from, to: edges[index + 1]! } : []))
}
