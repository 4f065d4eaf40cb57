import { clauseOf } from '../failure.js'
import { engine } from './engine.js'
import { judgeCluster, judgeMember } from './gates.js'
import {
  type ClusterView,
  type RollTask,
  saidOf,
  stopOf,
  PASSED,
  type Verdict,
  type RollResult,
} from './port.js'
import { confirm, reverted, RESERVE_MS, stateAfter, type InHand, finishLeftovers } from './revert.js'
import { cancelledBefore, stopped, type RollFailure } from './stop.js'
import { type Pick, oneByOne } from './turns.js'
import { leaderOf, memberOf } from './view.js'
import { waitFor } from './wait.js'
import {
  type Next,
  type Sick,
  judgeRest,
  judgeSteady,
  wantOf,
  enter,
  type EngineState,
  resultOf,
  type RollRules,
} from './work.js'

/**
 * Whose pair is exchanged next. Members that are cut off by theirs first, whatever else is wrong: they are down already, so that
 * nobody is hurt, and nothing else is possible before. Then followers in the order of `hosts`, the leader last, and none while
 * another voter is unhealthy.
 */
export const nextRenewal = (
  view: ClusterView,
  task: RollTask,
  done: readonly string[],
  sick: readonly Sick[],
): Next => {
  const waiting = task.members.filter(({ name, roll }) => roll && !done.includes(name))
  if (waiting.length === 0) return { kind: 'finished' }
  const cutOff = waiting.find(({ name, cutOff }) => cutOff === true && answers(view, name))
  if (cutOff) return { kind: 'next', member: cutOff.name }
  const other = sick.find(({ member }) => sick.length > 1 || !waiting.some(({ name }) => name === member))
  if (other) return { kind: 'blocked', ...other }
  const repair = waiting.find(({ name }) => name === sick[0]?.member)
  if (repair) return { kind: 'next', member: repair.name }
  const leader = leaderOf(view)?.name
  const next = waiting.find(({ name }) => name !== leader) ?? waiting[0]!
  return { kind: 'next', member: next.name }
}

/** Its host answers: something can be done there. */
const answers = (view: ClusterView, name: string): boolean =>
  !['', undefined].includes(memberOf(view, name)?.activeState)

/**
 * Shows with new connections that a member serves its new pair, and is taken with it by those in `beside`, as server and as client;
 * rejects with why not. `serves`: it serves clients too; without a quorum a member listens to its peers alone.
 */
export type Prove = (
  member: string,
  about: { readonly beside: readonly string[]; readonly serves: boolean },
) => Promise<void>

/** Time that the host's timer leaves besides that for becoming healthy and staying so: slow connections, a look or two. */
const SLACK_MS = 60_000
/** etcd reads the pair at each handshake: what is refused for as long as this stays refused. Milliseconds. */
const PROOF_MS = 10_000

/**
 * Exchanges the pair of one member: gate, timer, swap, proof on the wire, gate, soak, confirmation. A process that runs is not
 * restarted; one that ended for its pair is started. Throws RollFailure, before which the old pair is back, unless the member
 * was not touched.
 */
export const renewMember = async (work: EngineState, pick: Pick, prove: Prove): Promise<void> => {
  const { member } = pick
  const { world, policy } = work
  const view = await ready(work, pick)
  const seen = memberOf(view, member)
  const seconds = Math.ceil((policy.timeoutMs + policy.soakMs + SLACK_MS) / 1000)
  const hand: InHand = {
    member,
    version: seen?.status?.version,
    armedUntil: world.now() + seconds * 1000,
    pid: seen?.mainPid,
  }
  await exchange(work, pick, hand, { seconds, prove })
  if (!isCutOff(work, member)) await staysHealthy(work, pick, hand, view)
  await gateAndConfirm(work, hand)
  work.rolled.push(member)
  world.say(`${member}: its new certificate is served, accepted and confirmed`)
}

const isCutOff = ({ task }: EngineState, member: string): boolean =>
  task.members.some(({ name, cutOff }) => name === member && cutOff === true)

/** Everything else is healthy; a member that is cut off is down already, and waits for nobody. */
const ready = async (work: EngineState, { member, sick }: Pick): Promise<ClusterView> => {
  enter(work, member, 'gate')
  const until = work.world.now() + work.policy.timeoutMs
  const judge = isCutOff(work, member) ? () => ({ ok: true }) as const : judgeRest(work, sick)
  const { verdict, view, cancelled } = await waitFor(work, judge, { until, closely: [member] })
  if (cancelled) throw cancelledBefore(work, `${member} was touched`)
  if (verdict.ok && view) return view
  throw stopped(work, {
    what: `the cluster is not healthy, so the certificate of ${member} was not replaced`,
    ...stopOf(verdict),
  })
}

interface Exchange {
  readonly seconds: number
  readonly prove: Prove
}

/** Arms, swaps, has it proven. Any failure leaves an unknown outcome: the old pair is reverted. */
const exchange = async (
  work: EngineState,
  pick: Pick,
  hand: InHand,
  { seconds, prove }: Exchange,
): Promise<void> => {
  const { world } = work
  const { member } = pick
  const starts = hand.pid === 0
  let what = 'the revert timer on its host could not be started'
  let failure: RollFailure | undefined
  try {
    enter(work, member, 'arm')
    await world.arm(member, seconds)
    if (work.cancelledAt === undefined) {
      what = 'its new certificate could not be put in place'
      enter(work, member, 'swap')
      await world.swap(member)
    }
    if (work.cancelledAt === undefined && starts) {
      what = 'it could not be started'
      enter(work, member, 'restart')
      await world.restart(member)
    }
    if (work.cancelledAt !== undefined) {
      failure = await reverted(work, hand, {
        what: 'the run was cancelled before it was confirmed',
        started: false,
      })
    }
  } catch (cause) {
    failure = await reverted(work, hand, { what, why: clauseOf(cause), cause, started: false })
  }
  if (failure) throw failure
  enter(work, member, 'prove')
  const why = await proof(work, pick, hand, prove)
  if (why === undefined) return
  throw await reverted(work, hand, { what: 'its new certificate is rejected', why, started: false })
}

/** undefined: proven. Tried again for a while, as connections fail for other reasons too. */
const proof = async (
  work: EngineState,
  { member, sick }: Pick,
  hand: InHand,
  prove: Prove,
): Promise<string | undefined> => {
  const { world, policy, task } = work
  const patience = isCutOff(work, member) ? policy.timeoutMs : Math.min(PROOF_MS, policy.timeoutMs)
  const until = Math.min(world.now() + patience, hand.armedUntil - RESERVE_MS)
  const beside = task.members
    .map(({ name }) => name)
    .filter((name) => name !== member && (work.rolled.includes(name) || !isUnwell(work, sick, name)))
  for (;;) {
    let why: string
    try {
      await prove(member, { beside, serves: task.clusterId !== '' })
      return undefined
    } catch (error) {
      why = clauseOf(error)
    }
    if (work.cancelledAt !== undefined || world.now() + policy.pollMs > until) return why
    await world.sleep(policy.pollMs, work.signal)
  }
}

/** Nothing that is between it and another member says anything of the other one's pair. */
const isUnwell = (work: EngineState, sick: readonly string[], name: string): boolean =>
  isCutOff(work, name) || sick.includes(name)

/** The same process goes on, healthy in looks of new connections, for as long as a rolled one has to be; and so do the others. */
const staysHealthy = async (
  work: EngineState,
  { member, sick }: Pick,
  hand: InHand,
  before: ClusterView,
): Promise<void> => {
  const { world, policy } = work
  const seen = memberOf(before, member)
  const process = seen && seen.mainPid !== 0 ? { pid: seen.mainPid, restarts: seen.restarts } : undefined
  enter(work, member, 'soak')
  const itself = judgeSteady(work, { ...wantOf(work, member), process }, sick)
  const others = judgeRest(work, [member, ...sick])
  const until = Math.min(world.now() + policy.timeoutMs + policy.soakMs, hand.armedUntil - RESERVE_MS)
  const { verdict, view, cancelled } = await waitFor(
    work,
    (latest, index) => {
      const verdict = itself(latest, index)
      return verdict.ok ? others(latest, index) : verdict
    },
    { until, steadyMs: policy.soakMs, closely: [member], onCancel: 'finish' },
  )
  if (verdict.ok) return
  const pid = view && memberOf(view, member)?.mainPid
  throw await reverted(work, hand, {
    what: cancelled
      ? 'the run was cancelled before it was confirmed'
      : 'it did not stay healthy with its new certificate',
    ...(cancelled ? {} : { why: saidOf(verdict, member), blames: verdict.member }),
    seen: view,
    started: false,
    startedAgain: pid !== undefined && pid !== 0 && pid !== hand.pid,
  })
}

const gateAndConfirm = async (work: EngineState, hand: InHand): Promise<void> => {
  const { member } = hand
  enter(work, member, 'confirm')
  const outcome = await confirm(work, hand, 'certificate renewed, without a restart')
  if (outcome === 'confirmed') return
  const inHand = true
  if (outcome === 'reverted') {
    const what = 'its host reverted its certificate before the new one could be confirmed'
    throw stopped(work, { what, member, inHand, reverted: true, state: await stateAfter(work, hand) })
  }
  throw stopped(work, {
    what: 'its new certificate is served but could not be confirmed',
    member,
    inHand,
    why: 'its host did not answer',
    state: 'unless the confirmation reached it, its host reverts to the old one on its own',
  })
}

/** An alarm and a full database are nothing that a certificate makes worse, and none of its business. */
const unburdened = (view: ClusterView): ClusterView => ({
  ...view,
  alarms: [],
  members: view.members.map((member) =>
    member.status ? { ...member, status: { ...member.status, dbSize: 0 } } : member,
  ),
})

/** The decisions of a renewal: those of a roll, in an order of its own. */
export const RENEW_RULES: RollRules = {
  judgeMember: (view, want) => judgeMember(unburdened(view), want),
  judgeCluster: (view, want) => judgeCluster(unburdened(view), want),
  nextMember: nextRenewal,
}

/**
 * Exchanges the pairs of members one at a time without a restart, each behind the gate of a roll: proven on the wire with new
 * connections, confirmed or reverted, the rest untouched where one fails. Members that are cut off by their pair go first, and need
 * no healthy cluster. Throws RollFailure; a new run continues from there. To be given RENEW_RULES.
 */
export const renewWith = (prove: Prove) =>
  engine<RollResult>(async (work) => {
    await finishLeftovers(work, 'go on')
    await oneByOne(work, (pick) => renewMember(work, pick, prove))
    await close(work)
    return resultOf(work)
  })

/** Nobody knows what a cluster without a quorum is like until it has one again: that is looked at and planned for anew. */
const close = async (work: EngineState): Promise<void> => {
  const { world, policy, task } = work
  if (work.rolled.length === 0) return
  enter(work, '', 'whole cluster')
  const { verdict, cancelled } = await waitFor(work, (view, index) => judgeRenewed(work, view, index), {
    until: world.now() + policy.timeoutMs,
  })
  if (cancelled) throw cancelledBefore(work, 'the health check of the whole cluster had finished')
  if (verdict.ok) return
  if (task.clusterId === '') return world.say(`the new certificates are served, but ${saidOf(verdict)}`)
  throw stopped(work, {
    what: 'the new certificates are served, but the cluster is not healthy',
    ...stopOf(verdict),
  })
}

/** Those that were cut off have come back; what else is down is for what follows. */
const judgeRenewed = (work: EngineState, view: ClusterView, index: string | undefined): Verdict => {
  const { task, rules } = work
  const repaired = task.members.some(({ name, cutOff }) => cutOff === true && work.rolled.includes(name))
  if (!repaired) return judgeRest(work, [])(view, index)
  for (const name of work.rolled) {
    const clusterId = task.clusterId || (memberOf(view, name)?.status?.clusterId ?? '')
    const verdict = rules.judgeMember(view, { ...wantOf(work, name), clusterId })
    if (!verdict.ok) return verdict
  }
  return PASSED
}
