import type { RollPhase } from '../cluster/roll-phase.js'
import { timeBySize } from '../cluster/sizes.js'
import { sentenceOf } from '../failure.js'
import { engine, ROLL_RULES } from './engine.js'
import { type ClusterView, type Verdict, type RollResult, stopOf, type RollTask } from './port.js'
import { cancelledBefore, stopped, within } from './stop.js'
import { oneByOne, takeTurn, refuseDowntime, type Act } from './turns.js'
import { leaderOf, memberOf, isMoving } from './view.js'
import { type Waited, waitFor, whyUnhealthy } from './wait.js'
import {
  enter,
  servingVoters,
  look,
  type EngineState,
  wantOf,
  judgeSteady,
  resultOf,
  judgeRest,
  type Next,
  type Sick,
  type RollRules,
} from './work.js'

export interface Insistence<T> {
  readonly phase: RollPhase
  /** What failed, where it does. */
  readonly what: string
  /** What that means for the cluster. */
  readonly state: string
  /** May be asked for again, as an answer may have been lost. */
  readonly ask: () => Promise<T>
}

/** Each time costs the host that is asked some processes. */
const AGAIN_MS = 500

/**
 * Asks for something until it is done, as etcd refuses for reasons that pass: a member that was started less than five seconds ago, or one that
 * has not caught up (server/etcdserver/server.go, AddMember, mayPromote). Throws RollFailure.
 */
export const insist = async <T>(
  work: EngineState,
  member: string,
  { phase, what, state, ask }: Insistence<T>,
): Promise<T> => {
  const { world, policy, signal } = work
  enter(work, member, phase)
  const until = world.now() + policy.timeoutMs
  for (;;) {
    try {
      return await ask()
    } catch (cause) {
      if (signal.aborted) throw cancelledBefore(work, `the change of ${member} was complete; ${state}`)
      if (world.now() + AGAIN_MS > until)
        throw stopped(work, { what, member, ...within(cause), state, cause })
      await world.sleep(AGAIN_MS, signal)
    }
  }
}

/**
 * Who changes the member list for a member: the leader, or else a voter that serves; itself where it is the only one. Throws Error where there is
 * none.
 */
export const throughWhom = async (work: EngineState, member: string): Promise<string> => {
  const { view } = await look(work, [])
  const serving = servingVoters(work, view)
  const others = serving.filter(({ name }) => name !== member)
  const leader = leaderOf(view)?.name
  const through = others.find(({ name }) => name === leader) ?? others[0] ?? serving[0]
  if (!through) throw new Error('no voting member is healthy')
  return through.name
}

/** The state of things from the moment a member was added until it votes. */
export const LEARNER = 'it is still a learner without a vote; the next run continues with it'

/**
 * A new member asks another one for the member list, and ends at once where that one has not heard of it yet (etcd
 * server/etcdserver/api/membership/cluster.go, ValidateClusterAndAssignIDs).
 */
const STARTS_AGAIN = 2

export interface Newcomer {
  /** The last look before it was added. */
  readonly before: ClusterView
  /** It was started already. */
  readonly runs: boolean
}

/** Starts a learner, and waits until it has all that the leader had at an earlier look. Throws RollFailure. */
export const catchUp = async (
  work: EngineState,
  member: string,
  { before, runs }: Newcomer,
): Promise<void> => {
  const { world, policy } = work
  for (let again = 0; ; again++) {
    if (!runs || again > 0) {
      await insist(work, member, {
        phase: 'start',
        what: 'it could not be started',
        state: LEARNER,
        ask: () => world.found(member),
      })
    }
    enter(work, member, 'catch up')
    // How long that may take is a matter of how much there is.
    const busyMs = timeBySize(leaderOf(before)?.status?.dbSize ?? 0)
    const waited = await waitFor(work, judgeLearner(work, member), {
      until: world.now() + busyMs + policy.timeoutMs,
      closely: [member],
    })
    if (waited.verdict.ok) return
    if (waited.cancelled) throw cancelledBefore(work, `${member} had caught up; ${LEARNER}`)
    if (hasEnded(waited) && again < STARTS_AGAIN) continue
    const why = await whyUnhealthy(work, member, waited.verdict.reason, waited.view)
    throw stopped(work, {
      what: 'it did not catch up with the others',
      member,
      why,
      shown: true,
      state: LEARNER,
    })
  }
}

/** From its vote on a quorum may need it, so that the last look has to show it in step. Throws Error with what it shows instead. */
export const mustBeInStep = async (work: EngineState, member: string): Promise<void> => {
  const { view, index } = await look(work, [])
  const verdict = judgeLearner(work, member)(view, index)
  if (!verdict.ok) throw new Error(verdict.reason)
}

const hasEnded = ({ verdict }: Waited): boolean =>
  !verdict.ok && verdict.final && verdict.condition === 'service runs'

const judgeLearner =
  (work: EngineState, member: string) =>
  (view: ClusterView, index: string | undefined): Verdict =>
    work.rules.judgeMember(asVoter(view, member), { ...wantOf(work, member), index })

/** What a learner cannot be yet: a voter, and one that serves linearizable reads. */
const asVoter = (view: ClusterView, name: string): ClusterView => ({
  ...view,
  members: view.members.map((member) =>
    member.name === name && member.status
      ? { ...member, ready: true, status: { ...member.status, isLearner: false } }
      : member,
  ),
})

/** What a host gets once its member votes, before the next one's turn. */
export type Settle = (member: string) => Promise<void>

/**
 * Brings new members into the cluster, one at a time, behind the gates of a roll: each is added as a learner, started, and given its vote once it has
 * all data. So the quorum never counts on one that has none. Throws RollFailure, which says how far it came; a new run goes on from
 * there. To be given MEMBER_RULES.
 */
export const joinWith = (settle: Settle) =>
  engine<RollResult>(async (work) => {
    const { world } = work
    await oneByOne(work, (pick) =>
      takeTurn(work, pick, async (_, { member }, view) => {
        const id = await joinMember(work, member, view)
        work.rolled.push(member)
        const late = (error: unknown): void =>
          world.say(`${member}: left to the next run: ${sentenceOf(error)}`)
        await settle(member).catch(late)
        await world.audit(member, `joined the cluster as member ${id}`).catch(late)
      }),
    )
    return resultOf(work)
  })

const joinMember = async (work: EngineState, member: string, before: ClusterView): Promise<string> => {
  const { world } = work
  const id = await insist(work, member, {
    phase: 'add',
    what: 'it could not be added to the member list',
    state: 'the cluster is unchanged',
    ask: async () => world.addLearner(member, await throughWhom(work, member)),
  })
  work.ids.set(member, id)
  // An earlier run may have started it, and may have been copying for long.
  const runs = memberOf(before, member)?.status?.memberId === id
  await catchUp(work, member, { before, runs })
  await insist(work, member, {
    phase: 'promote',
    what: 'it could not be promoted to a voter',
    state: LEARNER,
    ask: async () => {
      const through = await throughWhom(work, member)
      await mustBeInStep(work, member)
      await world.promote(member, id, through)
    },
  })
  await staysHealthy(work, member)
  return id
}

const staysHealthy = async (work: EngineState, member: string): Promise<void> => {
  const { world, policy } = work
  enter(work, member, 'join')
  const { verdict, cancelled } = await waitFor(work, judgeSteady(work, wantOf(work, member)), {
    until: world.now() + policy.timeoutMs + policy.soakMs,
    steadyMs: policy.soakMs,
    closely: [member],
    onCancel: 'finish',
    onPass: (at) => enter(work, member, 'soak', at),
  })
  if (verdict.ok) return
  if (cancelled) throw cancelledBefore(work, `${member} was seen to stay healthy; it is a voter now`)
  throw stopped(work, {
    what: 'it was promoted to a voter but is not healthy',
    ...stopOf(verdict),
    member,
    state: 'it remains a member, and the others are unchanged',
  })
}

/** Moves a member that does not lead; `through`: tells who changes the member list for it. */
export type Move = (member: string, through: () => Promise<string>) => Promise<void>

/** Moves members, one at a time, behind the gates of a roll. Throws RollFailure; a new run goes on from there. To be given MEMBER_RULES. */
export const moveWith = (move: Move) =>
  engine<RollResult>(async (work) => {
    refuseDowntime(work)
    await oneByOne(work, (pick) =>
      takeTurn(work, pick, async (_, { member }) => {
        enter(work, member, 'move')
        try {
          await move(member, () => throughWhom(work, member))
        } catch (cause) {
          throw stopped(work, {
            what: 'it could not be moved',
            member,
            ...within(cause),
            inHand: true,
            cause,
          })
        }
        work.rolled.push(member)
      }),
    )
    return resultOf(work)
  })

/**
 * Takes members out of the cluster, one at a time, behind the gates of a roll: those that stay are healthy before and after, and whoever leads hands
 * over first. A removed member ends by itself (etcd server/etcdserver/server.go, applyConfChange). Throws RollFailure; a new run goes on
 * from there. To be given MEMBER_RULES.
 */
export const remove = engine<RollResult>(async (work) => {
  await oneByOne(work, (pick) => takeTurn(work, pick, removeMember))
  return resultOf(work)
})

const removeMember: Act = async (work, { member, sick }) => {
  const { world, task } = work
  const id = task.members.find(({ name }) => name === member)?.leaves ?? ''
  await insist(work, member, {
    phase: 'remove',
    what: 'it could not be removed from the member list',
    state: 'unless the answer was lost, it is still a member',
    ask: async () => {
      // After a lost answer the cluster is looked at anew, and another member may have gone down since the gate.
      const { view, index } = await look(work)
      const others = judgeRest(work, [...sick, member])(view, index)
      if (!others.ok) throw new Error(others.reason)
      return world.remove(id, await throughWhom(work, member))
    },
  })
  work.rolled.push(member)
}

/**
 * Nobody comes, goes or is moved while another one that stays is unhealthy. Of those that go the unhealthy ones go first, as their votes count
 * for nothing, and whoever leads goes last.
 */
const nextChange = (
  view: ClusterView,
  { members }: RollTask,
  done: readonly string[],
  sick: readonly Sick[],
): Next => {
  const waiting = members.filter(({ name, roll }) => roll && !done.includes(name)).map(({ name }) => name)
  if (waiting.length === 0) return { kind: 'finished' }
  const of = (name: string) => members.find((member) => member.name === name)!
  const ill = sick.filter(({ member }) => !isMoving(of(member), done))
  const leader = leaderOf(view)?.name
  const next =
    waiting.find((name) => ill.some(({ member }) => member === name)) ??
    waiting.find((name) => name !== leader) ??
    waiting[0]!
  const other = ill.find(({ member }) => member !== next && of(member).leaves === undefined)
  return other ? { kind: 'blocked', ...other } : { kind: 'next', member: next }
}

/** The decisions of a change of members: those of a roll, but for whose turn it is. */
export const MEMBER_RULES: RollRules = { ...ROLL_RULES, nextMember: nextChange }
