// Membership changes: the engines (procedures) that add, move and remove members one at a time.

import { JOINED_ENTRY } from '../cluster/roll/history.js'
import type { RolloutPhase } from '../cluster/roll/phase.js'
import { timeForDatabase } from '../cluster/sizes.js'
import { errorSentence } from '../failure.js'
import { defineEngine, DEFAULT_RULES } from './engine.js'
import {
  type ClusterView,
  type MemberView,
  type Verdict,
  type RolloutResult,
  failedCheckFacts,
  type RolloutTask,
} from './driver.js'
import { cancelledBefore, rolloutFailure, causeFacts, waitLongerAdvice } from './rollout-failure.js'
import { soakMember } from './turn-marker.js'
import { takeTurns, changeMemberWithChecks, refuseDowntime, type MemberChange } from './turns.js'
import { findLeader, findMember, isOutsideCluster } from './view.js'
import { retry, type WaitResult, waitFor, whyUnhealthy } from './wait.js'
import {
  callKeepingCachedView,
  enterPhase,
  servingVoters,
  observe,
  type EngineState,
  memberRequirements,
  steadyMemberCheck,
  successResult,
  clusterCheckExcept,
  type NextMember,
  type Unhealthy,
  type RolloutRules,
} from './state.js'

export interface RetriedRequest<T> {
  readonly phase: RolloutPhase
  /** The message if the request keeps failing. */
  readonly what: string
  /** The state of the cluster in that case. */
  readonly state: string
  /** Sends the request. It must be idempotent, because a response can be lost. */
  readonly send: (earlierAttempts: number) => Promise<T>
}

/** The pause between attempts, each of which starts several processes on a host. */
const RETRY_MS = 500

/**
 * Repeats a request until it succeeds. Throws RolloutFailure after the health timeout or a cancel. etcd
 * rejects membership changes for transient reasons: a member that started less than five seconds ago, or a
 * learner that has not caught up (server/etcdserver/server.go, AddMember, mayPromote).
 */
export const retryRequest = async <T>(
  engine: EngineState,
  member: string,
  { phase, what, state, send }: RetriedRequest<T>,
): Promise<T> => {
  const { driver, policy, signal } = engine
  enterPhase(engine, member, phase)
  const until = driver.now() + policy.timeoutMs
  const shouldStop = () => signal.aborted || driver.now() + RETRY_MS > until
  let attempts = 0
  const call = () => send(attempts++)
  return retry(engine, call, { shouldStop, everyMs: RETRY_MS, wake: signal }).catch((cause: unknown) => {
    if (signal.aborted) throw cancelledBefore(engine, `the change of ${member} was complete; ${state}`)
    throw rolloutFailure(engine, { what, member, ...causeFacts(cause), state, cause })
  })
}

/**
 * Returns the serving voter through which to change `member` in the member list. Prefers the leader, and
 * chooses `member` itself only if no other voter serves. Throws Error if no voter serves.
 *
 * With `earlierAttempts`, the voters take turns. A late timeout at a peer's former address can mark that peer
 * as inactive until it reconnects, and the member with that mark rejects additions and removals
 * (server/etcdserver/api/rafthttp/pipeline.go, server/etcdserver/server.go mayAddMember).
 */
export const chooseCoordinator = async (
  engine: EngineState,
  member: string,
  earlierAttempts = 0,
): Promise<string> => {
  const { view } = await observe(engine, [])
  const serving = servingVoters(engine, view)
  const leader = findLeader(view)?.name
  const others = serving
    .filter(({ name }) => name !== member)
    .toSorted((a, b) => Number(b.name === leader) - Number(a.name === leader))
  const coordinator = others[earlierAttempts % others.length] ?? serving[0]
  if (!coordinator) throw new Error('no voting member is healthy')
  return coordinator.name
}

/** The state that failures report between adding a member and promoting it. */
export const STILL_A_LEARNER = 'it is still a learner without a vote; the next run continues with it'

/**
 * A new member requests the member list from another member, and exits if it is not in that list yet (etcd
 * server/etcdserver/api/membership/cluster.go, ValidateClusterAndAssignIDs).
 */
const MAX_START_RETRIES = 2

export interface NewLearner {
  /** The last observation before the member was added. */
  readonly before: ClusterView
  readonly isRunning: boolean
}

/**
 * Starts a learner unless it runs already, and waits until it has caught up with the leader. Starts it again,
 * at most twice, if it exits. Throws RolloutFailure.
 */
export const startLearnerAndCatchUp = async (
  engine: EngineState,
  member: string,
  { before, isRunning }: NewLearner,
): Promise<void> => {
  const { driver, policy } = engine
  for (let retries = 0; ; retries++) {
    if (!isRunning || retries > 0) {
      await retryRequest(engine, member, {
        phase: 'start',
        what: `${member} could not be started`,
        state: STILL_A_LEARNER,
        send: () => driver.startNewMember(member),
      })
    }
    enterPhase(engine, member, 'catch up')
    // Copying takes longer for a larger database.
    const busyMs = timeForDatabase(findLeader(before)?.status?.dbSize ?? 0)
    const waited = await waitFor(engine, learnerCheck(engine, member), {
      until: driver.now() + busyMs + policy.timeoutMs,
      queryHosts: [member],
    })
    if (waited.verdict.ok) return
    if (waited.cancelled) throw cancelledBefore(engine, `${member} had caught up; ${STILL_A_LEARNER}`)
    if (hasExited(waited) && retries < MAX_START_RETRIES) continue
    const isCopying = waited.verdict.condition === 'caught up'
    const why = await whyUnhealthy(engine, member, waited.verdict.reason, waited.view)
    throw rolloutFailure(engine, {
      what: `${member} did not catch up with the others`,
      member,
      why,
      skipJournal: true,
      state: STILL_A_LEARNER,
      ...(isCopying && waitLongerAdvice(`${member} was still copying the data`)),
    })
  }
}

/**
 * Throws Error unless the learner is healthy and caught up right now. After its promotion, the quorum may
 * need its vote.
 */
export const assertCaughtUp = async (engine: EngineState, member: string): Promise<void> => {
  const { view, leaderIndex } = await observe(engine, [])
  const verdict = learnerCheck(engine, member)(view, leaderIndex)
  if (!verdict.ok) throw new Error(verdict.reason)
}

const hasExited = ({ verdict }: WaitResult): boolean =>
  !verdict.ok && verdict.isPermanent && verdict.condition === 'service runs'

const learnerCheck =
  (engine: EngineState, member: string) =>
  (view: ClusterView, leaderIndex: string | undefined): Verdict =>
    isLearnerRejectingAuth(findMember(view, member))
      ? { ok: true }
      : engine.rules.checkMember(asVoter(view, member), {
          ...memberRequirements(engine, member),
          leaderIndex,
        })

/**
 * Checks whether a member is a running learner whose status requires authentication, which learners do not
 * support (server/etcdserver/api/v3rpc/interceptor.go). Such a member may pass, because etcd itself refuses
 * to promote a learner that has not caught up.
 */
const isLearnerRejectingAuth = (member: MemberView | undefined): boolean =>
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

/** Does part of the setup of a new member's host. */
export type HostSetup = (member: string) => Promise<void>

/**
 * Returns the engine that adds members one at a time: each joins as a learner, and is promoted once it has
 * caught up. `beforePromotion` runs before each attempt to promote and must succeed, so a killed run cannot
 * skip it. A failure of `afterPromotion` is only logged. The engine needs `MEMBER_RULES` and throws
 * RolloutFailure; a new run continues from there.
 */
export const createJoinEngine = (afterPromotion: HostSetup, beforePromotion?: HostSetup) =>
  defineEngine<RolloutResult>(async (engine) => {
    const { driver } = engine
    await takeTurns(engine, (turn) =>
      changeMemberWithChecks(engine, turn, async (_, { member }, view) => {
        const id = await joinMember(engine, member, view, beforePromotion)
        engine.finishedMembers.push(member)
        const logDeferred = (error: unknown): void =>
          driver.say(`${member}: left to the next run: ${errorSentence(error)}`)
        await afterPromotion(member).catch(logDeferred)
        await driver.audit(member, `${JOINED_ENTRY} as member ${id}`).catch(logDeferred)
      }),
    )
    return successResult(engine)
  })

const joinMember = async (
  engine: EngineState,
  member: string,
  before: ClusterView,
  beforePromotion?: HostSetup,
): Promise<string> => {
  const { driver } = engine
  const id = await retryRequest(engine, member, {
    phase: 'add',
    what: `${member} could not be added to the member list`,
    state: 'the cluster is unchanged',
    send: async (attempts) => driver.addLearner(member, await chooseCoordinator(engine, member, attempts)),
  })
  engine.ids.set(member, id)
  // An earlier run may have started it, and it may have copied a lot already.
  const isRunning = findMember(before, member)?.status?.memberId === id
  await startLearnerAndCatchUp(engine, member, { before, isRunning })
  await retryRequest(engine, member, {
    phase: 'promote',
    what: `${member} could not be promoted to a voter`,
    state: STILL_A_LEARNER,
    send: async () => {
      if (beforePromotion) await callKeepingCachedView(engine, () => beforePromotion(member))
      const coordinator = await chooseCoordinator(engine, member)
      await assertCaughtUp(engine, member)
      await driver.promote(member, id, coordinator)
    },
  })
  await soakNewVoter(engine, member)
  return id
}

const soakNewVoter = async (engine: EngineState, member: string): Promise<void> => {
  const check = steadyMemberCheck(engine, memberRequirements(engine, member))
  const { verdict, cancelled } = await soakMember(engine, member, { check })
  if (verdict.ok) return
  if (cancelled) throw cancelledBefore(engine, `${member} was seen to stay healthy; it is a voter now`)
  throw rolloutFailure(engine, {
    what: `${member} was promoted to a voter but is not healthy`,
    ...failedCheckFacts(verdict),
    member,
    state: 'it remains a member, and the others are unchanged',
  })
}

/**
 * Returns the engine that calls `move` for one member at a time between health checks. A leader first
 * transfers leadership. A cluster with one or two voters needs `allow-downtime`. The engine needs
 * `MEMBER_RULES` and throws RolloutFailure; a new run continues from there.
 */
export const createDataMoveEngine = (move: (member: string) => Promise<void>) =>
  defineEngine<RolloutResult>(async (engine) => {
    refuseDowntime(engine)
    await takeTurns(engine, (turn) =>
      changeMemberWithChecks(engine, turn, async (_, { member }) => {
        enterPhase(engine, member, 'move')
        try {
          await move(member)
        } catch (cause) {
          throw rolloutFailure(engine, {
            what: `${member} could not be moved`,
            member,
            ...causeFacts(cause),
            wasTouched: true,
            cause,
          })
        }
        engine.driver.rememberRestart(member)
        engine.finishedMembers.push(member)
      }),
    )
    return successResult(engine)
  })

/**
 * Removes members one at a time. The remaining members must be healthy before and after, and a leader first
 * transfers leadership. A removed member exits by itself (etcd server/etcdserver/server.go, applyConfChange).
 *
 * Needs `MEMBER_RULES`. Throws RolloutFailure; a new run continues from there.
 */
export const removeEngine = defineEngine<RolloutResult>(async (engine) => {
  await takeTurns(engine, (turn) => changeMemberWithChecks(engine, turn, removeMember))
  return successResult(engine)
})

const removeMember: MemberChange = async (engine, { member, unhealthy }) => {
  const { driver, task } = engine
  const id = task.members.find(({ name }) => name === member)?.leavingId ?? ''
  await retryRequest(engine, member, {
    phase: 'remove',
    what: `${member} could not be removed from the member list`,
    state: 'unless the answer was lost, it is still a member',
    send: async (attempts) => {
      // Another member may have gone down since the last health check, especially before a retry.
      const { view, leaderIndex } = await observe(engine)
      const others = clusterCheckExcept(engine, [...unhealthy, member])(view, leaderIndex)
      if (!others.ok) throw new Error(others.reason)
      return driver.remove(id, await chooseCoordinator(engine, member, attempts))
    },
  })
  engine.finishedMembers.push(member)
}

/**
 * Chooses the next member to add, remove or move: unhealthy members first, because their votes are useless,
 * and the leader last. Returns `blocked` while another member is unhealthy and is not leaving.
 */
const nextChange = (
  view: ClusterView,
  { members }: RolloutTask,
  done: readonly string[],
  unhealthy: readonly Unhealthy[],
): NextMember => {
  const waiting = members
    .filter(({ name, needsChange }) => needsChange && !done.includes(name))
    .map(({ name }) => name)
  if (waiting.length === 0) return { kind: 'finished' }
  const taskFor = (name: string) => members.find((member) => member.name === name)!
  const unhealthyInCluster = unhealthy.filter(({ member }) => !isOutsideCluster(taskFor(member), done))
  const leader = findLeader(view)?.name
  const next =
    waiting.find((name) => unhealthyInCluster.some(({ member }) => member === name)) ??
    waiting.find((name) => name !== leader) ??
    waiting[0]!
  const blocker = unhealthyInCluster.find(
    ({ member }) => member !== next && taskFor(member).leavingId === undefined,
  )
  return blocker ? { kind: 'blocked', ...blocker } : { kind: 'next', member: next }
}

export const MEMBER_RULES: RolloutRules = { ...DEFAULT_RULES, nextMember: nextChange }
