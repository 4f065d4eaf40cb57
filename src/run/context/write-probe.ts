/** Decides when the canary writes, and reports what it measured. */
import type { Canary } from '../../apply/canary.js'
import type { PreparationProbe } from '../../apply/context.js'
import type { Member } from '../../cluster/member.js'
import type { RollTask } from '../../engine/port.js'
import type { Site } from '../../host/site.js'
import type { MemberPhase, WriteGap } from '../../report/outcome.js'
import { describePhase } from '../../report/phases.js'
import type { ForwardedTls } from '../../ssh/forward.js'
import { count } from '../../text.js'
import { mustHurry, waitAtMost } from '../../time/abort.js'
import { formatDuration } from '../../time/format.js'
import type { Run } from '../run.js'
import { beginCanary } from './canary.js'

/** The limit for stopping after a cancel. An unresponsive host must not use up the time for reporting. */
const STOP_MS = 1200

interface Interval {
  readonly from: number
  readonly to: number
}

export interface WriteProbe {
  readonly canary: Canary
  /** From now on, gaps belong to the engine's phases and count toward `max-write-gap`. */
  endPreparation(): void
  /** Stops writing, logs the figures, and adds them to the run's report with those of the members' turns. */
  stop(turns?: WriteGap['turns']): Promise<void>
}

/** Returns the phase that has the most time in common with a gap. */
export const phaseOfGap = (
  gap: Interval,
  spans: readonly (MemberPhase & Interval)[],
): MemberPhase | undefined => {
  const overlap = ({ from, to }: Interval): number => Math.min(to, gap.to) - Math.max(from, gap.from)
  const [span] = spans.filter((one) => overlap(one) > 0).sort((a, b) => overlap(b) - overlap(a))
  return span && { member: span.member, phase: span.phase }
}

interface ProbeAccess {
  readonly sites: readonly Site[]
  readonly tls: ForwardedTls | undefined
  /** Members at the old addresses where they respond until their restart. */
  readonly places: readonly Member[]
  /** Set if the probe starts with the preparation. */
  readonly isEarly?: true
}

/** Starts the canary, unless it is off, there is no quorum, a database is nearly full, or it cannot write. */
export const startWriteProbe = async (
  run: Run,
  { clusterId, full = [] }: Pick<RollTask, 'clusterId' | 'full'>,
  { sites, tls, places, isEarly }: ProbeAccess,
): Promise<WriteProbe | undefined> => {
  if (!run.inputs.desired.roll.canary || clusterId === '') return undefined
  const start =
    full.length === 0
      ? await beginCanary(run, sites, tls, places)
      : `No write probe, so the write gap is not measured: the database of ${full.join(', ')} is near its quota, so a write could raise the NOSPACE alarm`
  if (typeof start === 'string') {
    // The roll tries again, and gives the reason.
    if (!isEarly) run.ci.info(start)
    return undefined
  }
  const canary = start
  if (!canary) return undefined
  const from = performance.now()
  if (isEarly) await canary.beginPreparation()
  let preparedAt = isEarly ? Infinity : from
  return {
    canary,
    endPreparation: () => {
      preparedAt = performance.now()
      canary.endPreparation()
    },
    stop: async (turns = []) => {
      const stopping = canary.stop()
      await (mustHurry(run.signal) ? waitAtMost(stopping, STOP_MS) : stopping)
      const { longestMs, from: gapFrom, failed } = canary.gap()
      const during = phaseOfGap({ from: gapFrom, to: gapFrom + longestMs }, [
        { member: '', phase: 'preparation', from, to: preparedAt },
        ...(run.progress.phases ?? []),
      ])
      record(run, { longestMs, during, failed, unmeasuredMs: Math.ceil(canary.ignoredMs()), turns })
    },
  }
}

/** A run may start the canary several times. The report has the longest of all gaps. */
const record = ({ ci, inputs, progress }: Run, gap: WriteGap): void => {
  const before = progress.writeGap
  const { longestMs, during } = before && before.longestMs > gap.longestMs ? before : gap
  progress.writeGap = {
    longestMs,
    during,
    failed: gap.failed + (before?.failed ?? 0),
    unmeasuredMs: (gap.unmeasuredMs ?? 0) + (before?.unmeasuredMs ?? 0),
    limitMs: inputs.desired.roll.maxWriteGapMs,
    turns: [...(before?.turns ?? []), ...(gap.turns ?? [])],
  }
  const phase = gap.during ? ` (${describePhase(gap.during)})` : ''
  const longest = formatDuration(Math.ceil(gap.longestMs))
  ci.info(`total: longest write gap ${longest}${phase}, ${count(gap.failed, 'failed write')}`)
  if (gap.unmeasuredMs)
    ci.info(
      `The write gap was not measured for ${formatDuration(gap.unmeasuredMs)} of the preparation, because the SSH connections were congested`,
    )
}

/** Keeps the probe of a preparation until `handOver` gives it to the roll, or until it is stopped. */
export const preparationProbe = (
  start: () => Promise<WriteProbe | undefined>,
): PreparationProbe & { handOver(): WriteProbe | undefined } => {
  let running: WriteProbe | undefined
  const handOver = (): WriteProbe | undefined => {
    const probe = running
    running = undefined
    probe?.endPreparation()
    return probe
  }
  return {
    start: async () => void (running ??= await start()),
    stop: async () => handOver()?.stop(),
    handOver,
  }
}
