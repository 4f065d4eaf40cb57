import { minorOf } from '../cluster/version.js'
import { clauseOf } from '../failure.js'
import { formatDuration } from '../time/format.js'
import { engine, compareData, steady } from './engine.js'
import type { MemberWant } from './gates.js'
import { insist, throughWhom } from './members.js'
import { type ClusterView, type RollTask, saidOf, type Verdict, type RollResult } from './port.js'
import { confirm, reverted, RESERVE_MS, stateAfter, type InHand, finishLeftovers } from './revert.js'
import { stopped, type RollFailure, within } from './stop.js'
import { type Pick, type Act, oneByOne, refuseDowntime, takeTurn } from './turns.js'
import { leaderOf, memberOf, votersOf } from './view.js'
import { waitFor, type Waited, whyUnhealthy } from './wait.js'
import {
  judgeRest,
  judgeSteady,
  wantOf,
  enter,
  servingVoters,
  leftOf,
  versionOf,
  type EngineState,
  resultOf,
} from './work.js'

/** Time that the host's timer leaves besides that for becoming healthy and staying so: slow connections, a look or two. */
const SLACK_MS = 60_000

/**
 * Rolls one member: timer, swap, restart, gate, soak, confirmation. Throws RollFailure, before which the member is reverted, unless it
 * is past that point or was not touched.
 */
export const rollMember: Act = async (work, pick, view) => {
  const { member } = pick
  const { world } = work
  const seconds = Math.ceil((work.policy.timeoutMs + work.policy.soakMs + SLACK_MS) / 1000)
  const hand: InHand = {
    member,
    version: memberOf(view, member)?.status?.version,
    armedUntil: world.now() + seconds * 1000,
  }
  const moves = work.task.members.find(({ name }) => name === member)?.moves
  // The list can be changed while there is a quorum, which this restart may be what brings back.
  const isToldFirst = servingVoters(work, view).length > 0
  await change(work, pick, hand, { seconds, moves: isToldFirst ? moves : undefined })
  const want: MemberWant = { ...wantOf(work, member), notPid: hand.pid }
  await gateAndConfirm(work, pick, hand, want)
  if (moves && !isToldFirst) await tellWhereItServes(work, member, moves)
  work.rolled.push(member)
}

/** Arms, swaps, looks once more, restarts. Any failure leaves an unknown outcome: the member is reverted. */
const change = async (
  work: EngineState,
  { member, sick }: Pick,
  hand: InHand,
  { seconds, moves }: { readonly seconds: number; readonly moves: Moves | undefined },
): Promise<void> => {
  const { world } = work
  let what = 'the revert timer on its host could not be started'
  let started = false
  let failure: RollFailure | undefined
  try {
    enter(work, member, 'arm')
    hand.pid = await world.arm(member, seconds)
    if (moves && work.cancelledAt === undefined) {
      what = 'its new address could not be written to the member list'
      await tellNewAddress(work, hand, moves)
    }
    if (work.cancelledAt === undefined) {
      what = 'its new files could not be put in place'
      enter(work, member, 'swap')
      await world.swap(member)
    }
    what = 'it could not be restarted'
    failure = await lastLook(work, { member, sick }, hand)
    started = true
    if (!failure) {
      enter(work, member, 'restart')
      await world.restart(member)
    }
  } catch (cause) {
    failure = await reverted(work, hand, { what, why: within(cause).why, cause, started })
  }
  if (failure) throw failure
}

type Moves = NonNullable<RollTask['members'][number]['moves']>

/**
 * Has the others look for the member where its restart is to bring it. That is done while it still serves, as one or two voters are no quorum without it. Until
 * then, and where it is reverted, it reaches the others by itself, so that it is not cut off.
 */
const tellNewAddress = async (work: EngineState, hand: InHand, { id, from, to }: Moves): Promise<void> => {
  const { world } = work
  const { member, version } = hand
  enter(work, member, 'move')
  // Where it did not serve, nobody misses it there.
  if (version !== undefined) hand.alsoTakenBack = () => tellOldAddress(work, member, { id, from, to })
  await world.readdress(id, to, await throughWhom(work, member))
}

/** The same for one that nobody could be told of before, as there was no quorum without it. */
const tellWhereItServes = async (work: EngineState, member: string, { id, to }: Moves): Promise<void> =>
  insist(work, member, {
    phase: 'move',
    what: 'its new address could not be written to the member list',
    state: `it serves at ${to}, and the next run updates the member list`,
    ask: async () => work.world.readdress(id, to, await throughWhom(work, member)),
  })

/** Asked for until somebody serves who can do it: without another voter that is the member itself, which is just starting. */
const tellOldAddress = async (work: EngineState, member: string, { id, from, to }: Moves): Promise<void> => {
  const { world, policy } = work
  const until = world.now() + (work.cancelledAt === undefined ? policy.timeoutMs : policy.cancelGraceMs)
  for (;;) {
    try {
      return await world.readdress(id, from, await throughWhom(work, member))
    } catch (error) {
      if (world.now() + policy.pollMs > until) {
        return world.say(
          `${member}: the member list still has its new address ${to}, but it can reach the others; the next run continues from there: ${clauseOf(error)}`,
        )
      }
      await world.sleep(policy.pollMs)
    }
  }
}

/**
 * Nothing is down yet, so that a cluster which is not as healthy as it was a moment before, as after a move of leadership, is waited
 * for like at any gate, as long as the timer leaves enough for what comes.
 */
const lastLook = async (work: EngineState, pick: Pick, hand: InHand): Promise<RollFailure | undefined> => {
  const { world, policy, task } = work
  const what = 'it was not restarted'
  const started = false
  const latest = hand.armedUntil - policy.timeoutMs - policy.soakMs - RESERVE_MS
  const until = Math.min(world.now() + policy.timeoutMs, latest)
  const patience = { until, closely: [pick.member] }
  // One that was down when its turn began may serve again by now: then nobody else may be unhealthy.
  const judge = (view: ClusterView, index: string | undefined): Verdict => {
    const serves = memberOf(view, pick.member)?.status !== undefined
    return judgeRest(work, serves ? [pick.member] : [pick.member, ...pick.sick])(view, index)
  }
  const waited = await waitFor(work, judge, patience)
  const { verdict, view } = waited
  const pid = view && memberOf(view, pick.member)?.mainPid
  const startedAgain = pid !== undefined && pid !== 0 && pid !== hand.pid
  const trouble = { what, started, startedAgain }
  if (waited.cancelled) return reverted(work, hand, { ...trouble, what: `the run was cancelled and ${what}` })
  if (!verdict.ok) return reverted(work, hand, { ...trouble, why: saidOf(verdict), blames: verdict.member })
  if (votersOf(task).length > 1 && view && leaderOf(view)?.name === pick.member && pick.sick.length === 0) {
    return reverted(work, hand, { ...trouble, why: 'it has become the leader again' })
  }
  if (world.now() > latest) {
    return reverted(work, hand, {
      ...trouble,
      why: 'its host was too slow, so not enough time was left to restart it safely',
    })
  }
  return undefined
}

/** From the restart to the confirmation. */
const gateAndConfirm = async (
  work: EngineState,
  pick: Pick,
  hand: InHand,
  want: MemberWant,
): Promise<void> => {
  const { world, policy, task } = work
  const { member } = pick
  const judge = judgeSteady(work, want, pick.sick)
  enter(work, member, 'join')
  const onPass = (at: number) => enter(work, member, 'soak', at)
  const until = Math.min(world.now() + policy.timeoutMs + policy.soakMs, hand.armedUntil - RESERVE_MS)
  // Once the last member of a minor upgrade serves, the old version may be refused: it is confirmed first, and soaked then.
  const isLast = task.minorUpgrade && leftOf(work).length === 1
  const steady = isLast ? {} : { steadyMs: policy.soakMs }
  const common = { closely: [member], onCancel: 'finish', onPass } as const
  const waited = await waitFor(work, judge, { ...common, until, ...steady })
  if (!waited.verdict.ok) throw await reverted(work, hand, reasonOf(waited, policy.timeoutMs))

  enter(work, member, 'confirm')
  const outcome = await confirm(work, hand, `rolled, serves ${versionOf(work, member)}`)
  if (outcome === 'reverted') {
    throw stopped(work, {
      what: 'its host reverted it before it could be confirmed',
      member,
      inHand: true,
      reverted: true,
      state: await stateAfter(work, hand),
    })
  }
  if (outcome === 'unknown') {
    throw stopped(work, {
      what: 'it became healthy but could not be confirmed',
      member,
      inHand: true,
      why: 'its host did not answer',
      state: `unless the confirmation reached it, its host reverts it on its own ${whenOf(hand.armedUntil - world.now())}`,
    })
  }
  if (!isLast) return
  const patience = { until: world.now() + policy.timeoutMs, steadyMs: policy.soakMs }
  const soaked = await waitFor(work, judge, { ...common, ...patience })
  if (!soaked.verdict.ok && !soaked.cancelled) {
    const why = await whyUnhealthy(work, member, soaked.verdict.reason, soaked.view)
    throw stopped(work, {
      what: 'it did not stay healthy',
      member,
      inHand: true,
      why,
      shown: true,
      state: `it was not reverted and stays on ${want.version}: the cluster moves to ${minorOf(want.version ?? '')} once its last member serves, and rejects the previous version`,
    })
  }
}

const reasonOf = ({ verdict, cancelled, view }: Waited, timeoutMs: number) => {
  if (cancelled) return { what: 'the run was cancelled before it was confirmed', seen: view }
  const why = verdict.ok ? '' : verdict.reason
  const late = !verdict.ok && verdict.final ? '' : ` within ${Math.round(timeoutMs / 1000)} s`
  return { what: `it did not become healthy after its restart${late}`, why, seen: view }
}

const whenOf = (ms: number): string => (ms > 0 ? `within ${formatDuration(ms)}` : 'now')

/**
 * Rolls members one at a time, each behind a gate, confirmed or reverted: never two down by our hand, none while another one is
 * unhealthy, the leader last. Throws RollFailure, which says what failed, what became of the member, and who was not touched;
 * a new run continues from there. A cancel stops it before the next step; the member in hand is finished or reverted.
 */
export const roll = engine<RollResult>((work) => rollAll(work))

/**
 * Settles the members that an earlier run left unconfirmed, and nothing else: once that is done the world is another one, and has
 * to be looked at and planned for anew. Gives those that were reverted. Throws RollFailure.
 */
export const finishEarlier = engine<readonly string[]>(async (work) => {
  await finishLeftovers(work, 'look anew')
  return [...work.undone]
})

const rollAll = async (work: EngineState): Promise<RollResult> => {
  await finishLeftovers(work, 'go on')
  if (leftOf(work).length === 0) return resultOf(work)
  refuseDowntime(work)
  let compared = await compareData(work, 'before the rolling restart')
  await oneByOne(work, async (pick) => {
    if (work.task.minorUpgrade && leftOf(work).length === 1) await pointOfNoReturn(work, pick.sick)
    if (!compared && pick.sick.length === 0) {
      compared = await compareData(work, `before ${pick.member} was touched`, 'always')
    }
    await takeTurn(work, pick, rollMember)
    // Whoever was down may come back with other data than the rest.
    if (pick.sick.length > 0) compared = false
  })
  await close(work)
  return resultOf(work)
}

/** The last member of a minor upgrade: until it restarts, every other one can still go back. */
const pointOfNoReturn = async (work: EngineState, sick: readonly string[]): Promise<void> => {
  const [last] = leftOf(work)
  work.world.say(
    `restarting ${last} completes the upgrade and cannot be undone: checking all members again first`,
  )
  await steady(
    work,
    sick,
    `${last} was not touched: its upgrade cannot be undone, and the cluster is not stable`,
  )
  if (sick.length === 0) await compareData(work, `before the last member`)
}

/** All members as asked and healthy; after a minor upgrade the cluster has to have moved to it. */
const close = async (work: EngineState): Promise<void> => {
  await steady(work, [], 'all members were updated, but the cluster is not healthy', false)
  await compareData(work, 'after the rolling restart')
}
