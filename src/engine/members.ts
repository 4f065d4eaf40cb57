import { JOINED_ENTRY } from '../cluster/roll/history.js'
import type { RolloutPhase } from '../cluster/roll/phase.js'
import { timeForDatabase } from '../cluster/sizes.js'
import { errorSentence } from '../failure.js'
import { defineEngine, ROLL_RULES } from './engine.js'
import {
  type ClusterView,
  type MemberView,
  type Verdict,
  type RollResult,
  refusalFacts,
  type RollTask,
} from './port.js'
import { cancelledBefore, rollFailure, causeFacts, waitLonger } from './stop.js'
import { soakMember } from './turn-marker.js'
import { oneByOne, changeMemberWithChecks, refuseDowntime, type Act } from './turns.js'
import { findLeader, findMember, isOutsideCluster } from './view.js'
import { retry, type WaitResult, waitFor, whyUnhealthy } from './wait.js'
import {
  enterPhase,
  servingVoters,
  observe,
  type EngineState,
  memberRequirements,
  steadyMemberCheck,
  successResult,
  judgeAllExcept,
  type Next,
  type Unhealthy,
  type RollRules,
} from './work.js'

export interface RetriedRequest<T> {
  readonly phase: RolloutPhase
  /** The message if the request keeps failing. */
  readonly what: string
  /** The state of the cluster in that case. */
  readonly state: string
  /** Sends the request. It must be idempotent, because a response can be lost. */
  readonly ask: () => Promise<T>
}

/** The pause between attempts, each of which starts several processes on a host. */
const RETRY_MS = 500

/**
 * Repeats a request until it succeeds. Throws RollFailure after the health timeout or a cancel. etcd rejects
 * membership changes for transient reasons: a member that started less than five seconds ago, or a learner
 * that has not caught up (server/etcdserver/server.go, AddMember, mayPromote).
 */
export const retryRequest = async <T>(
  work: EngineState,
  member: string,
  { phase, what, state, ask }: RetriedRequest<T>,
): Promise<T> => {
  const { driver, policy, signal } = work
  enterPhase(work, member, phase)
  const until = driver.now() + policy.timeoutMs
  const shouldStop = () => signal.aborted || driver.now() + RETRY_MS > until
  return retry(work, ask, { shouldStop, everyMs: RETRY_MS, wake: signal }).catch((cause: unknown) => {
    if (signal.aborted) throw cancelledBefore(work, `the change of ${member} was complete; ${state}`)
    throw rollFailure(work, { what, member, ...causeFacts(cause), state, cause })
  })
}

/**
 * Returns the serving voter through which to change `member` in the member list. Prefers the leader, and
 * chooses `member` itself only if no other voter serves. Throws Error if no voter serves.
 */
export const chooseCoordinator = async (work: EngineState, member: string): Promise<string> => {
  const { view } = await observe(work, [])
  const serving = servingVoters(work, view)
  const others = serving.filter(({ name }) => name !== member)
  const leader = findLeader(view)?.name
  const through = others.find(({ name }) => name === leader) ?? others[0] ?? serving[0]
  if (!through) throw new Error('no voting member is healthy')
  return through.name
}

/** The state that failures report between adding a member and promoting it. */
export const STILL_A_LEARNER = 'it is still a learner without a vote; the next run continues with it'

/**
 * A new member asks another one for the member list, and exits if that one has not heard of it yet (etcd
 * server/etcdserver/api/membership/cluster.go, ValidateClusterAndAssignIDs).
 */
const MAX_START_RETRIES = 2

export interface Newcomer {
  /** The last observation before the member was added. */
  readonly before: ClusterView
  /** True if it is running already. */
  readonly runs: boolean
}

/**
 * Starts a learner unless it runs already, and waits until it has caught up with the leader. Starts it again,
 * at most twice, if it exits. Throws RollFailure.
 */
export const startLearnerAndCatchUp = async (
  work: EngineState,
  member: string,
  { before, runs }: Newcomer,
): Promise<void> => {
  const { driver, policy } = work
  for (let again = 0; ; again++) {
    if (!runs || again > 0) {
      await retryRequest(work, member, {
        phase: 'start',
        what: `${member} could not be started`,
        state: STILL_A_LEARNER,
        ask: () => driver.found(member),
      })
    }
    enterPhase(work, member, 'catch up')
    // Copying takes longer for a larger database.
    const busyMs = timeForDatabase(findLeader(before)?.status?.dbSize ?? 0)
    const waited = await waitFor(work, judgeLearner(work, member), {
      until: driver.now() + busyMs + policy.timeoutMs,
      closely: [member],
    })
    if (waited.verdict.ok) return
    if (waited.cancelled) throw cancelledBefore(work, `${member} had caught up; ${STILL_A_LEARNER}`)
    if (hasExited(waited) && again < MAX_START_RETRIES) continue
    const isCopying = waited.verdict.condition === 'caught up'
    const why = await whyUnhealthy(work, member, waited.verdict.reason, waited.view)
    throw rollFailure(work, {
      what: `${member} did not catch up with the others`,
      member,
      why,
      shown: true,
      state: STILL_A_LEARNER,
      ...(isCopying && waitLonger(`${member} was still copying the data`)),
    })
  }
}

/**
 * Throws Error unless the learner is healthy and caught up right now. After its promotion, the quorum may
 * need its vote.
 */
export const assertCaughtUp = async (work: EngineState, member: string): Promise<void> => {
  const { view, index } = await observe(work, [])
  const verdict = judgeLearner(work, member)(view, index)
  if (!verdict.ok) throw new Error(verdict.reason)
}

const hasExited = ({ verdict }: WaitResult): boolean =>
  !verdict.ok && verdict.final && verdict.condition === 'service runs'

const judgeLearner =
  (work: EngineState, member: string) =>
  (view: ClusterView, index: string | undefined): Verdict =>
    acceptsNoLogin(findMember(view, member))
      ? { ok: true }
      : work.rules.judgeMember(asVoter(view, member), { ...memberRequirements(work, member), index })

/**
 * Checks whether a member serves as a learner, but tells its status only after a login, which no learner
 * accepts (server/etcdserver/api/v3rpc/interceptor.go). etcd itself promotes none that has not caught up.
 */
const acceptsNoLogin = (member: MemberView | undefined): boolean =>
  member?.reason.includes('not supported for learner') === true

/** Returns the view with a learner marked as a ready voter, so that the usual member check can pass. */
const asVoter = (view: ClusterView, name: string): ClusterView => ({
  ...view,
  members: view.members.map((member) =>
    member.name === name && member.status
      ? { ...member, ready: true, status: { ...member.status, isLearner: false } }
      : member,
  ),
})

/** Finishes the setup of a host once its member votes, before the next member's turn. */
export type Settle = (member: string) => Promise<void>

/**
 * Returns the engine that adds members one at a time: each joins as a learner, and is promoted once it has
 * caught up. `beforePromotion` runs before each attempt to promote and must succeed, so a killed run cannot
 * skip it. `settle` finishes the host's setup after the promotion, and its failure is only logged. The engine
 * needs `MEMBER_RULES` and throws RollFailure; a new run continues from there.
 */
export const createJoinEngine = (settle: Settle, beforePromotion?: Settle) =>
  defineEngine<RollResult>(async (work) => {
    const { driver } = work
    await oneByOne(work, (turn) =>
      changeMemberWithChecks(work, turn, async (_, { member }, view) => {
        const id = await joinMember(work, member, view, beforePromotion)
        work.rolled.push(member)
        const logDeferred = (error: unknown): void =>
          driver.say(`${member}: left to the next run: ${errorSentence(error)}`)
        await settle(member).catch(logDeferred)
        await driver.audit(member, `${JOINED_ENTRY} as member ${id}`).catch(logDeferred)
      }),
    )
    return successResult(work)
  })

const joinMember = async (
  work: EngineState,
  member: string,
  before: ClusterView,
  beforePromotion?: Settle,
): Promise<string> => {
  const { driver } = work
  const id = await retryRequest(work, member, {
    phase: 'add',
    what: `${member} could not be added to the member list`,
    state: 'the cluster is unchanged',
    ask: async () => driver.addLearner(member, await chooseCoordinator(work, member)),
  })
  work.ids.set(member, id)
  // An earlier run may have started it, and it may have copied a lot already.
  const runs = findMember(before, member)?.status?.memberId === id
  await startLearnerAndCatchUp(work, member, { before, runs })
  await retryRequest(work, member, {
    phase: 'promote',
    what: `${member} could not be promoted to a voter`,
    state: STILL_A_LEARNER,
    ask: async () => {
      await beforePromotion?.(member)
      const through = await chooseCoordinator(work, member)
      await assertCaughtUp(work, member)
      await driver.promote(member, id, through)
    },
  })
  await soakNewVoter(work, member)
  return id
}

const soakNewVoter = async (work: EngineState, member: string): Promise<void> => {
  const judge = steadyMemberCheck(work, memberRequirements(work, member))
  const { verdict, cancelled } = await soakMember(work, member, { judge })
  if (verdict.ok) return
  if (cancelled) throw cancelledBefore(work, `${member} was seen to stay healthy; it is a voter now`)
  throw rollFailure(work, {
    what: `${member} was promoted to a voter but is not healthy`,
    ...refusalFacts(verdict),
    member,
    state: 'it remains a member, and the others are unchanged',
  })
}

/** Moves a member that does not lead. `through` returns the member to send a change of the member list to. */
export type Move = (member: string, through: () => Promise<string>) => Promise<void>

/**
 * Returns the engine that calls `move` for one member at a time between health checks. A leader first
 * transfers leadership. A cluster with one or two voters needs `allow-downtime`. The engine needs
 * `MEMBER_RULES` and throws RollFailure; a new run continues from there.
 */
export const createMoveEngine = (move: Move) =>
  defineEngine<RollResult>(async (work) => {
    refuseDowntime(work)
    await oneByOne(work, (turn) =>
      changeMemberWithChecks(work, turn, async (_, { member }) => {
        enterPhase(work, member, 'move')
        try {
          await move(member, () => chooseCoordinator(work, member))
        } catch (cause) {
          throw rollFailure(work, {
            what: `${member} could not be moved`,
            member,
            ...causeFacts(cause),
            inHand: true,
            cause,
          })
        }
        work.driver.noteRestart(member)
        work.rolled.push(member)
      }),
    )
    return successResult(work)
  })

/**
 * Removes members one at a time. The remaining members must be healthy before and after, and a leader first
 * transfers leadership. A removed member exits by itself (etcd server/etcdserver/server.go, applyConfChange).
 *
 * Needs `MEMBER_RULES`. Throws RollFailure; a new run continues from there.
 */
export const removeEngine = defineEngine<RollResult>(async (work) => {
  await oneByOne(work, (turn) => changeMemberWithChecks(work, turn, removeMember))
  return successResult(work)
})

const removeMember: Act = async (work, { member, sick }) => {
  const { driver, task } = work
  const id = task.members.find(({ name }) => name === member)?.leaves ?? ''
  await retryRequest(work, member, {
    phase: 'remove',
    what: `${member} could not be removed from the member list`,
    state: 'unless the answer was lost, it is still a member',
    ask: async () => {
      // Another member may have gone down since the gate, above all before a retry.
      const { view, index } = await observe(work)
      const others = judgeAllExcept(work, [...sick, member])(view, index)
      if (!others.ok) throw new Error(others.reason)
      return driver.remove(id, await chooseCoordinator(work, member))
    },
  })
  work.rolled.push(member)
}

/**
 * Chooses the next member to add, remove or move: unhealthy members first, because their votes are useless,
 * and the leader last. Returns `blocked` while another member is unhealthy and is not leaving.
 */
const nextChange = (
  view: ClusterView,
  { members }: RollTask,
  done: readonly string[],
  sick: readonly Unhealthy[],
): Next => {
  const waiting = members.filter(({ name, roll }) => roll && !done.includes(name)).map(({ name }) => name)
  if (waiting.length === 0) return { kind: 'finished' }
  const taskFor = (name: string) => members.find((member) => member.name === name)!
  const ill = sick.filter(({ member }) => !isOutsideCluster(taskFor(member), done))
  const leader = findLeader(view)?.name
  const next =
    waiting.find((name) => ill.some(({ member }) => member === name)) ??
    waiting.find((name) => name !== leader) ??
    waiting[0]!
  const other = ill.find(({ member }) => member !== next && taskFor(member).leaves === undefined)
  return other ? { kind: 'blocked', ...other } : { kind: 'next', member: next }
}

export const MEMBER_RULES: RollRules = { ...ROLL_RULES, nextMember: nextChange }
