import { minorOf } from '../cluster/version.js'
import { sentenceOf, clauseOf, withoutStop } from '../failure.js'
import { formatDuration } from '../time/format.js'
import { PASSED, saidOf, type Verdict, type ClusterView, stopOf, type MemberView } from './port.js'
import { stopped, type RollFailure, cancelledBefore } from './stop.js'
import { isSilent, memberOf } from './view.js'
import { waitFor, whyUnhealthy } from './wait.js'
import {
  type EngineState,
  judgeSteady,
  sickOf,
  enter,
  leave,
  versionOf,
  judgeRest,
  wantOf,
  doneOf,
} from './work.js'

/**
 * Disarms the host's timer, with a line on what was `done` for its journal, asking again while it is not known whether that happened.
 * `unknown`: no answer came by the time at which the host reverts the member by itself, or for as long as a cancel leaves.
 */
export const confirm = async (
  work: EngineState,
  { member, armedUntil }: { readonly member: string; readonly armedUntil: number },
  done?: string,
): Promise<'confirmed' | 'reverted' | 'unknown'> => {
  const { world, policy } = work
  for (;;) {
    try {
      return await world.disarm(member, done)
    } catch (error) {
      const graceEnd = work.cancelledAt === undefined ? Infinity : work.cancelledAt + 2 * policy.cancelGraceMs
      if (world.now() > Math.min(armedUntil, graceEnd)) return 'unknown'
      world.say(`${member}: the confirmation may not have arrived, sending it again: ${sentenceOf(error)}`)
      await world.sleep(policy.pollMs)
    }
  }
}

/** A member between arming and confirming. */
export interface InHand {
  readonly member: string
  /** What it served before; undefined where it did not. */
  readonly version: string | undefined
  /** When its host reverts it on its own, by the world's clock, at the latest. */
  readonly armedUntil: number
  /** Its process before it was touched, as its host noted it with the timer; 0: none ran, undefined: not known. */
  pid?: number | undefined
  /** Takes back what is not on its host, once that is as it was; never rejects. Absent: there is nothing. */
  alsoTakenBack?: () => Promise<void>
}

const ATTEMPTS = 3
/** Confirmed this long before the timer fires, or not at all. */
export const RESERVE_MS = 15_000

/** Why a member is reverted. */
export interface Trouble {
  readonly what: string
  readonly why?: string
  /** Another member, which that reason is about. */
  readonly blames?: string | undefined
  readonly cause?: unknown
  /** The last look. */
  readonly seen?: ClusterView | undefined
  /** It runs, or may run, on the new files; true where nothing is said. */
  readonly started?: boolean
  /** Not by us, but by systemd, as its process had ended: what runs now may run on the new files, and serve. */
  readonly startedAgain?: boolean
}

/**
 * Reverts the member in hand and waits until it is healthy as it was. Resolves with the failure to throw, which says what became
 * of it; never throws itself.
 */
export const reverted = async (
  work: EngineState,
  hand: InHand,
  { what, why: reason, blames, cause, seen, started = true, startedAgain = false }: Trouble,
): Promise<RollFailure> => {
  const { world } = work
  const { member } = hand
  leave(work, false)
  const cancelled = work.cancelledAt !== undefined
  const silent = seen !== undefined && isSilent(seen, member)
  // A cancelled run has no time to ask; before its restart a member has nothing to say.
  const shown = started && !cancelled && !silent && reason !== undefined
  const why = shown ? await whyUnhealthy(work, member, reason, seen) : reason
  const stop = {
    what,
    why,
    blames,
    cause,
    member,
    inHand: true,
    shown,
    cancelled: cancelled && reason === undefined,
  }
  if (isPastReturn(work, hand, seen)) {
    const kept = (await confirm(work, hand)) === 'confirmed'
    return stopped(work, {
      ...stop,
      state: `it was not reverted because the cluster has moved to ${seen?.clusterVersion} and rejects the previous version${kept ? '' : '; the revert timer on its host could not be stopped and may still revert it'}`,
    })
  }
  const obstacle = started || startedAgain ? await obstacleTo(work, hand) : undefined
  if (obstacle?.silent)
    return stopped(work, { ...stop, state: `its host does not answer; ${byItself(work, hand)}` })
  if (obstacle) {
    const kept = (await confirm(work, hand)) === 'confirmed'
    return stopped(work, {
      ...stop,
      blames: obstacle.member,
      state: `it is running and was not reverted, because that would take a second member down while another one is unhealthy (${obstacle.reason})${kept ? '' : '; the revert timer on its host could not be stopped and may still revert it'}`,
    })
  }
  enter(work, member, 'revert')
  world.say(`reverting ${member}: ${why ?? what}`)
  const error = await revert(work, member)
  if (error !== undefined) {
    return stopped(work, { ...stop, state: `it could not be reverted (${error}); ${byItself(work, hand)}` })
  }
  await hand.alsoTakenBack?.()
  const state = await stateAfter(work, hand)
  leave(work, work.now?.verdict?.ok === true)
  return stopped(work, { ...stop, reverted: true, state })
}

const byItself = ({ world }: EngineState, { armedUntil }: InHand): string =>
  `its host reverts it on its own within ${formatDuration(Math.max(0, armedUntil - world.now()))}`

/** Why a member is not reverted. `silent`: its host does not answer, so that nobody knows whether it serves. */
interface Obstacle {
  readonly reason: string
  /** Who is unhealthy. */
  readonly member: string | undefined
  readonly silent: boolean
}

/**
 * A member that serves, or may serve, though not as it should, is not taken down while another one is unhealthy: that one is waited
 * for as long as the timer allows. undefined: nothing is in the way.
 */
const obstacleTo = async (
  work: EngineState,
  { member, armedUntil }: InHand,
): Promise<Obstacle | undefined> => {
  const judge = (view: ClusterView, index: string | undefined): Verdict => {
    const sick = sickOf(work, view, index)
    const other = sick.find((each) => each.member !== member)
    const fails = sick.some((each) => each.member === member) && !isSilent(view, member)
    return other === undefined || fails ? PASSED : { ok: false, ...other, final: false }
  }
  const patience = { until: armedUntil - RESERVE_MS, onCancel: 'shorten' } as const
  const { verdict, view } = await waitFor(work, judge, patience)
  if (verdict.ok || !view) return undefined
  return { reason: saidOf(verdict), member: verdict.member, silent: isSilent(view, member) }
}

/**
 * Waits for a member that was reverted, until it has been healthy for as long as a rolled one has to be; one clause on how it is.
 * This is waited for in a run that is cancelled too, but not long: a healthy look is enough there.
 */
export const stateAfter = async (work: EngineState, { member, version }: InHand): Promise<string> => {
  const { world, policy, task, ids } = work
  const want = { name: member, clusterId: task.clusterId, memberId: ids.get(member), version }
  const steady = work.cancelledAt === undefined ? { steadyMs: policy.soakMs } : {}
  const { verdict, view } = await waitFor(work, judgeSteady(work, want), {
    until: world.now() + policy.timeoutMs + policy.soakMs,
    ...steady,
    closely: [member],
    onCancel: 'shorten',
  })
  await world.audit(member, 'reverted').catch((error: unknown) => world.say(sentenceOf(error)))
  if (!verdict.ok) {
    const { reason, final } = verdict
    const why = work.cancelledAt === undefined ? await whyUnhealthy(work, member, reason, view) : reason
    return `it was reverted, but ${final ? 'is still not healthy' : 'is not healthy yet'}: ${withoutStop(why)}`
  }
  return `it was reverted and is healthy${version === undefined ? '' : ` with ${version}`}`
}

/** The error of the last attempt; undefined: done. */
export const revert = async ({ world, policy }: EngineState, member: string): Promise<string | undefined> => {
  let why: string | undefined
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    if (attempt > 0) await world.sleep(policy.pollMs)
    try {
      await world.revert(member)
      return undefined
    } catch (error) {
      why = clauseOf(error)
    }
  }
  return why
}

/** Once all members run a new minor, the cluster moves to it within seconds, and the old binary refuses to start. */
const isPastReturn = (
  work: EngineState,
  { member, version }: InHand,
  seen: ClusterView | undefined,
): boolean => {
  if (!work.task.minorUpgrade || version === undefined) return false
  const asked = minorOf(versionOf(work, member))
  return minorOf(version) !== asked && minorOf(seen?.clusterVersion ?? '') === asked
}

/**
 * Settles members whose timer is armed: an earlier run died with them in hand, and a timer that fires while another member is down would
 * take a second one down. One that is as asked is gated and confirmed like any other; one that has to be rolled is reverted
 * first, so that what is kept for a revert is what ran before. One whose timer fires meanwhile has lost what the task took for
 * granted: whoever goes on with that task has to stop, whoever looks anew has one more that was reverted. So is one whose process is
 * from before the change: what it has open tells nothing of a pair that was put under it. Throws RollFailure.
 */
export const finishLeftovers = async (work: EngineState, then: 'go on' | 'look anew'): Promise<void> => {
  const { world, policy } = work
  const until = world.now() + policy.timeoutMs
  const { verdict, view, cancelled } = await waitFor(work, judgeAnswers, { until })
  if (cancelled) throw cancelledBefore(work, 'the rolling restart began')
  if (!verdict.ok) {
    const what = 'cannot check whether an earlier run left it unconfirmed'
    throw stopped(work, { what, ...stopOf(verdict) })
  }
  for (const seen of view?.members ?? []) {
    const { name, armed } = seen
    // A timer that has fired since the task was made has undone what the task took for granted: the host will say so.
    const unconfirmed = work.task.members.some((member) => member.name === name && member.unconfirmed)
    if (!armed && !unconfirmed) continue
    if (work.signal.aborted)
      throw cancelledBefore(work, `an earlier run's change of ${name} was confirmed or reverted`)
    enter(work, name, 'earlier run')
    world.say(`${name} was left unconfirmed by an earlier run`)
    // When its timer fires is not known here, only that it does: what the host says when it is disarmed counts.
    const armedUntil = world.now() + policy.timeoutMs + policy.soakMs
    const hand: InHand = { member: name, version: undefined, armedUntil }
    if (!doneOf(work).includes(name)) {
      await undo(work, hand)
      continue
    }
    const outcome = await finishOne(work, hand, seen)
    if (outcome === 'confirmed') continue
    const what = 'an earlier run left it unconfirmed, and this run could not confirm it either'
    const why =
      outcome === 'reverted'
        ? 'its host has reverted it since'
        : 'it was reverted because its process is older than the change, so the change cannot be checked'
    if (then === 'go on') throw stopped(work, { what, why, member: name, inHand: true, reverted: true })
    if (outcome === 'reverted') await noteUndone(work, hand)
    else await notePutUnder(work, name)
  }
}

const judgeAnswers = ({ members }: ClusterView): Verdict => {
  const silent = members.find(({ activeState }) => activeState === '')
  if (!silent) return PASSED
  const { name, reason } = silent
  return { ok: false, reason: reason || 'its host does not answer', member: name, final: false }
}

/**
 * `taken back`: nothing was restarted for that, and nobody could tell whether others take what is new. Without a quorum no member
 * becomes healthy: one that had ended for its pair and runs with the new one is better off than before, and confirmed.
 */
const finishOne = async (
  work: EngineState,
  hand: InHand,
  { mainPid, subState }: MemberView,
): Promise<'confirmed' | 'reverted' | 'taken back'> => {
  const { world, task } = work
  const { member } = hand
  const change = await world.leftChange?.(member).catch((error: unknown) => {
    world.say(`${member}: ${sentenceOf(error)}`)
    return undefined
  })
  const alone = change === 'started' && task.clusterId === ''
  const runs = mainPid !== 0 && !subState.startsWith('auto-restart')
  if (alone && runs) return confirmed(work, hand)
  if (!alone && change !== 'same-process') return adopt(work, hand)
  await takeBack(work, member)
  return 'taken back'
}

/** `reverted`: its timer has fired meanwhile, and all of that is done. */
const adopt = async (work: EngineState, hand: InHand): Promise<'confirmed' | 'reverted'> => {
  const { world, policy } = work
  const { member } = hand
  const waited = await waitFor(work, judgeSteady(work, wantOf(work, member)), {
    until: world.now() + policy.timeoutMs + policy.soakMs,
    steadyMs: policy.soakMs,
  })
  if (waited.cancelled) throw cancelledBefore(work, `an earlier run's change of ${member} was confirmed`)
  const { verdict, view } = waited
  const fired = view && !isSilent(view, member) && memberOf(view, member)?.armed === false
  if (!verdict.ok && fired) {
    await takeBack(work, member)
    return 'reverted'
  }
  if (!verdict.ok) {
    const what = 'an earlier run left it unconfirmed, and it did not become healthy'
    throw await reverted(work, hand, { what, why: verdict.reason, seen: view })
  }
  return confirmed(work, hand)
}

const confirmed = async (work: EngineState, hand: InHand): Promise<'confirmed' | 'reverted'> => {
  const outcome = await confirm(work, hand)
  if (outcome !== 'unknown') return outcome
  const what = 'an earlier run left it unconfirmed, and this run could not confirm it either'
  throw stopped(work, { what, why: 'its host did not answer', member: hand.member, inHand: true })
}

/** A member that serves is reverted, which restarts it, only while all others do; one that is down takes nothing from anybody. */
const undo = async (work: EngineState, hand: InHand): Promise<void> => {
  const { world, policy } = work
  const { member } = hand
  const until = world.now() + policy.timeoutMs
  const rest = judgeRest(work, [member])
  // One whose process ends again and again may serve at the next look: what the last one shows counts.
  const judge = (view: ClusterView, index: string | undefined): Verdict =>
    !isSilent(view, member) && memberOf(view, member)?.status === undefined ? PASSED : rest(view, index)
  const { verdict, cancelled } = await waitFor(work, judge, { until })
  if (cancelled) throw cancelledBefore(work, `an earlier run's change of ${member} was reverted`)
  if (!verdict.ok) {
    throw stopped(work, {
      what: `an earlier run left ${member} unconfirmed, and it cannot be reverted while the cluster is not healthy`,
      ...stopOf(verdict),
      unsettled: member,
      state: `the host of ${member} reverts it on its own when its timer fires`,
    })
  }
  await takeBack(work, member)
  await noteUndone(work, hand)
}

const takeBack = async (work: EngineState, member: string): Promise<void> => {
  const error = await revert(work, member)
  if (error === undefined) return
  const what = 'an earlier run left it unconfirmed, and it could not be reverted'
  throw stopped(work, { what, member, inHand: true, why: error })
}

const noteUndone = async (work: EngineState, hand: InHand): Promise<void> => {
  work.undone.push(hand.member)
  work.world.say(`${hand.member}: ${await stateAfter(work, hand)}`)
}

const notePutUnder = async (work: EngineState, member: string): Promise<void> => {
  const { world } = work
  work.undone.push(member)
  world.say(
    `${member}: the new certificate was reverted because it is unknown whether the other members accept it`,
  )
  await world.audit(member, 'reverted').catch((error: unknown) => world.say(sentenceOf(error)))
}
