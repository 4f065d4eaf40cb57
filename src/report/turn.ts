/** Renders the log line for a "turn": what a run did to one member, such as a restart, renewal or join. */
import type { PhaseSpan, RolloutPhase } from '../cluster/roll/phase.js'
import { type Defragmented, inMebibytes } from '../cluster/sizes.js'
import { formatDuration, formatTimeOfDay } from '../time/format.js'

/** What is known of one member's turn when it is over. */
export interface EndedTurn {
  readonly member: string
  /** Its phases in order. Times are milliseconds since `clockZero`. */
  readonly spans: readonly PhaseSpan[]
  /** The Unix time, in milliseconds, that the spans count from. */
  readonly clockZero: number
  /** True if the turn replaces a certificate without a restart. */
  readonly isRenewal?: boolean
  /** True if the member did not answer before its restart. */
  readonly wasDown?: boolean
  /** The ID of a member that leaves. */
  readonly leavingId?: string | undefined
  readonly sizes?: Defragmented | undefined
  /** The longest time without a write during the turn, in milliseconds; undefined if it was not measured. */
  readonly gapMs?: number | undefined
}

/** Looks up the phases of a turn, and formats their times. */
interface TurnTimeline {
  /** Returns the first span of a phase; undefined if the turn did not get there. */
  readonly span: (phase: RolloutPhase) => PhaseSpan | undefined
  /** Formats a time of day: "at 02:18:31 UTC". */
  readonly at: (ms: number) => string
}

/**
 * Returns the line for a turn, such as "etcd-2: stopped at 02:18:31 UTC, healthy again at 02:18:33 UTC (after
 * 1.8 s); longest write gap 321 ms". Returns undefined if the turn ended before the member was touched.
 */
export const turnLine = (turn: EndedTurn): string | undefined => {
  const timeline: TurnTimeline = {
    span: (phase) => turn.spans.find((span) => span.phase === phase),
    at: (ms) => `at ${formatTimeOfDay(new Date(turn.clockZero + ms))}`,
  }
  const events = [...changeClauses(turn, timeline), ...rollbackClauses(timeline)]
  if (events.length === 0) return undefined
  const gap = turn.gapMs === undefined ? '' : `; longest write gap ${formatDuration(turn.gapMs)}`
  return `${turn.member}: ${events.join(', ')}${gap}`
}

/** Returns what was done to the member. A step counts as done only if the phase after it was reached. */
const changeClauses = (turn: EndedTurn, timeline: TurnTimeline): readonly string[] => {
  const { span, at } = timeline
  const [restart, defragment, remove, move] = (['restart', 'defragment', 'remove', 'move'] as const).map(span)
  if (turn.isRenewal) return renewalClauses(timeline)
  if (restart) {
    const what = !span('join') ? 'asked to restart' : turn.wasDown ? 'was down, restarted' : 'stopped'
    const unconfirmed = span('confirm')?.ok === false ? ['not confirmed'] : []
    return [`${what} ${at(restart.from)}`, ...recoveryClauses(timeline, restart), ...unconfirmed]
  }
  const reboot = span('reboot')
  if (reboot) {
    const requestClause = `its host was asked to reboot ${at(reboot.from)}`
    if (!reboot.ok) return [requestClause, 'not seen back']
    return [requestClause, `back ${at(reboot.to)} with a new boot ID`, ...recoveryClauses(timeline, reboot)]
  }
  if (defragment) {
    const { sizes } = turn
    return [
      `began to defragment ${at(defragment.from)}`,
      ...recoveryClauses(timeline, defragment),
      ...(sizes
        ? [`its database went from ${inMebibytes(sizes.before)} to ${inMebibytes(sizes.after)}`]
        : []),
    ]
  }
  if (remove && span('gate after'))
    return [`removed from the member list ${at(remove.to)} (ID ${turn.leavingId})`]
  if (move && span('gate after'))
    return [`began to move ${at(move.from)}`, `served again ${at(move.to)} ${describeElapsed(move, move.to)}`]
  return joinClauses(timeline)
}

const describeElapsed = ({ from }: PhaseSpan, ms: number): string => `(after ${formatDuration(ms - from)})`

/** Describes when a member was first seen healthy after `outage`, and whether it stayed healthy. */
const recoveryClauses = ({ span, at }: TurnTimeline, outage: PhaseSpan): readonly string[] => {
  const soak = span('soak')
  if (soak === undefined) return ['not seen healthy']
  const healthy = `healthy again ${at(soak.from)} ${describeElapsed(outage, soak.from)}`
  return soak.verdict?.ok === false ? [healthy, 'but not for long'] : [healthy]
}

const renewalClauses = ({ span, at }: TurnTimeline): readonly string[] => {
  const [swap, confirm] = [span('swap'), span('confirm')]
  if (swap === undefined || span('prove') === undefined) return []
  return [
    `new certificate in place ${at(swap.to)}`,
    ...(confirm?.ok ? [`accepted and confirmed ${at(confirm.to)}`] : []),
  ]
}

const joinClauses = ({ span, at }: TurnTimeline): readonly string[] => {
  const [add, voting] = [span('add'), span('join')]
  if (!add?.ok) return []
  const vote = voting
    ? `became a voter ${at(voting.from)} ${describeElapsed(add, voting.from)}`
    : 'no vote yet'
  return [`joined as a learner ${at(add.to)}`, vote]
}

const rollbackClauses = ({ span, at }: TurnTimeline): readonly string[] => {
  const rollback = span('revert')
  if (rollback === undefined) return []
  // Only a successful rollback is followed by a health check.
  if (rollback.verdict === undefined) return [`rollback attempted ${at(rollback.from)}`]
  return [
    `rolled back ${at(rollback.from)}`,
    rollback.ok ? `seen healthy ${at(rollback.to)}` : 'not healthy after that',
  ]
}
