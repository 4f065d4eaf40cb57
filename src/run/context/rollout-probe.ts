/** Decides whether the write probe runs during a rollout, and reports what it measured. */
import type { WriteProbe } from '../../apply/write-probe.js'
import type { PreparationProbe } from '../../apply/context.js'
import { logDetail } from '../../ci/port.js'
import type { Member } from '../../cluster/member.js'
import type { RolloutTask } from '../../engine/driver.js'
import type { Site } from '../../host/site.js'
import type { MemberPhase, WriteGap } from '../../report/outcome.js'
import { describePhase } from '../../report/phases.js'
import type { ForwardedTls } from '../../ssh/forward.js'
import { count } from '../../text.js'
import { mustHurry, waitAtMost } from '../../time/abort.js'
import { formatDuration } from '../../time/format.js'
import type { Run } from '../run.js'
import { connectWriteProbe } from './connect-write-probe.js'

/** The limit for stopping after a cancel. An unresponsive host must not use up the time for reporting. */
const STOP_MS = 1200

interface Interval {
  readonly from: number
  readonly to: number
}

export interface RolloutProbe {
  readonly writeProbe: WriteProbe
  /** From now on, gaps belong to the engine's phases and count toward `max-write-gap`. */
  endPreparation(): void
  /** Stops writing, logs the measurements, and adds them and the gaps of the members' turns to the report. */
  stop(turns?: WriteGap['turns']): Promise<void>
}

/** Returns the phase that overlaps a gap the longest. */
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
  readonly atOldAddresses: readonly Member[]
  /** Set if the probe starts with the stages that prepare a rolling restart, before the engine runs. */
  readonly isEarly?: true
}

/** Starts the probe, unless it is off or cannot write, there is no quorum, or a database is nearly full. */
export const startRolloutProbe = async (
  run: Run,
  { clusterId, membersNearQuota = [] }: Pick<RolloutTask, 'clusterId' | 'membersNearQuota'>,
  { sites, tls, atOldAddresses, isEarly }: ProbeAccess,
): Promise<RolloutProbe | undefined> => {
  if (!run.desired.roll.canary || clusterId === '') return undefined
  const probeOrReason =
    membersNearQuota.length === 0
      ? await connectWriteProbe(run, sites, tls, atOldAddresses)
      : `No write probe, so the write gap is not measured: the database of ${membersNearQuota.join(', ')} is near its quota, so a write could raise the NOSPACE alarm`
  if (typeof probeOrReason === 'string') {
    // The rolling restart tries again, and logs the reason then.
    if (!isEarly) run.ci.info(probeOrReason)
    return undefined
  }
  const writeProbe = probeOrReason
  if (!writeProbe) return undefined
  const from = performance.now()
  if (isEarly) await writeProbe.beginPreparation()
  let preparedAt = isEarly ? Infinity : from
  return {
    writeProbe,
    endPreparation: () => {
      preparedAt = performance.now()
      writeProbe.endPreparation()
    },
    stop: async (turns = []) => {
      const stopping = writeProbe.stop()
      await (mustHurry(run.signal) ? waitAtMost(stopping, STOP_MS) : stopping)
      const { longestMs, from: gapFrom, failed } = writeProbe.gap()
      const during = phaseOfGap({ from: gapFrom, to: gapFrom + longestMs }, [
        { member: '', phase: 'preparation', from, to: preparedAt },
        ...(run.progress.phases ?? []),
      ])
      recordWriteGap(run, {
        longestMs,
        during,
        failed,
        unmeasuredMs: Math.ceil(writeProbe.ignoredMs()),
        turns,
      })
    },
  }
}

/** A run may start the write probe several times. The report has the longest of all gaps. */
const recordWriteGap = ({ ci, desired, progress }: Run, gap: WriteGap): void => {
  const before = progress.writeGap
  const { longestMs, during } = before && before.longestMs > gap.longestMs ? before : gap
  progress.writeGap = {
    longestMs,
    during,
    failed: gap.failed + (before?.failed ?? 0),
    unmeasuredMs: (gap.unmeasuredMs ?? 0) + (before?.unmeasuredMs ?? 0),
    limitMs: desired.roll.maxWriteGapMs,
    turns: [...(before?.turns ?? []), ...(gap.turns ?? [])],
  }
  const phase = gap.during ? ` (${describePhase(gap.during)})` : ''
  const longest = formatDuration(Math.ceil(gap.longestMs))
  ci.info(`total: longest write gap ${longest}${phase}, ${count(gap.failed, 'failed write')}`)
  if (gap.unmeasuredMs)
    logDetail(
      ci,
      `The write gap was not measured for ${formatDuration(gap.unmeasuredMs)} of the preparation, because the SSH connections were congested`,
    )
}

/** Holds the preparation's probe until `handOver` passes it to the engine, or until it is stopped. */
export const preparationProbe = (
  start: () => Promise<RolloutProbe | undefined>,
): PreparationProbe & { handOver(): RolloutProbe | undefined } => {
  let running: RolloutProbe | undefined
  const handOver = (): RolloutProbe | undefined => {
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
