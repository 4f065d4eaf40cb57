import { MEMBER_CONDITIONS } from '../cluster/roll-phase.js'
import { NO_WORDS, type LastWords } from '../etcd/last-words.js'
import { clauseOf, sentenceOf } from '../failure.js'
import { notYet, type Refusal, saidOf, type Verdict, type ClusterView } from './port.js'
import { memberOf } from './view.js'
import { judged, look, type EngineState } from './work.js'

export interface Patience {
  /** When to give up, by the world's clock. */
  readonly until: number
  /** How long it has to pass without a break; at least two looks, where this is given. */
  readonly steadyMs?: number
  /** Whose hosts are asked too; absent: all. See RollWorld.look. */
  readonly closely?: readonly string[]
  /**
   * What a cancel does. `stop` (default): no look is made any more. `finish`: goes on while there is a chance to pass within
   * `cancelGraceMs`. `shorten`: goes on for `cancelGraceMs` at the most.
   */
  readonly onCancel?: 'stop' | 'finish' | 'shorten'
  /** Told each time a look passes after one that did not, with the time at which that look began. */
  readonly onPass?: (at: number) => void
}

export interface Waited {
  readonly verdict: Verdict
  /** The last look that came back; undefined: none did. */
  readonly view: ClusterView | undefined
  readonly cancelled: boolean
}

/** Met before a member has said anything of itself; or, of several members, nobody knows by which of these. */
const WITHOUT_ANSWER: ReadonlySet<string | undefined> = new Set([
  undefined,
  'members healthy',
  ...MEMBER_CONDITIONS.slice(0, MEMBER_CONDITIONS.indexOf('answers') + 1),
])
const restsOnAnswers = ({ condition }: Refusal): boolean => !WITHOUT_ANSWER.has(condition)

/** A busy host misses a look now and then: where that was the last one, what kept it from passing until then is said too. */
const withEarlier = (last: Refusal, earlier: Refusal | undefined): Refusal =>
  earlier === undefined || restsOnAnswers(last)
    ? last
    : { ...last, reason: `${last.reason}; until then: ${saidOf(earlier, last.member)}` }

/**
 * Looks again and again until `judge` passes and has kept passing, says that waiting will not help, or the time is over. A look
 * that fails is one that does not pass. Never throws.
 */
export const waitFor = async (
  work: EngineState,
  judge: (view: ClusterView, index: string | undefined) => Verdict,
  { until, steadyMs, closely, onCancel = 'stop', onPass }: Patience,
): Promise<Waited> => {
  const { world, policy } = work
  const samples = steadyMs === undefined ? 1 : 2
  let passes = 0
  let view: ClusterView | undefined
  let verdict: Verdict = notYet('not checked yet')
  /** The last refusal since it last passed that rests on answers. */
  let answered: Refusal | undefined
  /** When the first of the looks began that have all passed. */
  let since: number | undefined
  const began = world.now()
  const end = () => {
    if (work.cancelledAt === undefined || onCancel === 'stop') return until
    const from = onCancel === 'shorten' ? Math.max(began, work.cancelledAt) : work.cancelledAt
    return Math.min(until, from + policy.cancelGraceMs)
  }
  const earliest = () => (since ?? world.now()) + (steadyMs ?? 0)
  for (;;) {
    const cancelled = work.cancelledAt !== undefined && onCancel !== 'shorten'
    if (cancelled && (onCancel === 'stop' || earliest() > end())) return { verdict, view, cancelled }
    const started = world.now()
    try {
      const seen = await look(work, closely)
      view = seen.view
      verdict = judge(view, seen.index)
    } catch (error) {
      verdict = notYet(clauseOf(error))
    }
    judged(work, verdict)
    if (verdict.ok) {
      answered = undefined
      if (since === undefined) onPass?.(started)
      since ??= started
      passes += 1
      // From the start of the first look to the start of this one: what lies between was surely so.
      if (passes >= samples && started - since >= (steadyMs ?? 0)) return { verdict, view, cancelled: false }
    } else {
      since = undefined
      passes = 0
      if (restsOnAnswers(verdict)) answered = verdict
      if (verdict.final) return { verdict, view, cancelled: false }
    }
    if (world.now() + policy.pollMs > end()) {
      const unsteady = notYet('it was healthy, but not long enough before the deadline')
      return { verdict: verdict.ok ? unsteady : withEarlier(verdict, answered), view, cancelled }
    }
    await world.sleep(policy.pollMs, work.signal.aborted ? undefined : work.signal)
  }
}

/**
 * Why a member that was just restarted is not healthy: what a look could tell, or better what etcd itself said, which is shown in full
 * in the log. Never throws.
 */
export const whyUnhealthy = async (
  { world }: EngineState,
  member: string,
  reason: string,
  seen: ClusterView | undefined,
): Promise<string> => {
  let words: LastWords = NO_WORDS
  try {
    words = await world.lastWords(member)
  } catch (error) {
    world.say(sentenceOf(error))
  }
  const { ended, said } = words
  const state = seen && memberOf(seen, member)?.activeState
  // What it complains of in passing while it serves is not why it failed here; nor is anything where no look has followed the restart.
  if (state === undefined || state === '' || state === 'active') return reason
  if (ended !== '') return `etcd ${ended}${said === '' ? '' : ` (${said})`}`
  return said === '' ? reason : `${reason}, and etcd logged: ${said}`
}
