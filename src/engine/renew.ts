import { errorClause, NoAnswer, errorChain } from '../failure.js'
import { describeAbort } from '../time/abort.js'
import { defineEngine } from './engine.js'
import { judgeCluster, judgeMember } from './gates.js'
import {
  type ClusterView,
  type RollTask,
  describeRefusal,
  refusalFacts,
  PASSED,
  type Verdict,
  type RollResult,
} from './port.js'
import { revertAndExplain, RESERVE_MS, type PendingChange, settleUnconfirmedMembers } from './revert.js'
import { cancelledBefore, rollFailure } from './stop.js'
import { armAndSwap, confirmSwap, stepOrRevert } from './swap.js'
import { type Turn, oneByOne } from './turns.js'
import { findLeader, findMember, isHostUnreachable } from './view.js'
import { retry, waitFor } from './wait.js'
import {
  type Next,
  type Unhealthy,
  judgeAllExcept,
  judgeBeforeChange,
  steadyMemberCheck,
  memberRequirements,
  endPhase,
  enterPhase,
  type EngineState,
  successResult,
  type RollRules,
} from './work.js'

/**
 * Chooses the next member to get a new certificate. Members whose certificate the others reject come first:
 * they are down already. Then comes a single unhealthy member, then those that the plan saw down, followers
 * in the order of `hosts`, and the leader last. These are blocked while another voter is unhealthy.
 */
const nextRenewal = (
  view: ClusterView,
  task: RollTask,
  done: readonly string[],
  sick: readonly Unhealthy[],
): Next => {
  const waiting = task.members.filter(({ name, roll }) => roll && !done.includes(name))
  if (waiting.length === 0) return { kind: 'finished' }
  const cutOff = waiting.find(({ name, cutOff }) => cutOff === true && !isHostUnreachable(view, name))
  if (cutOff) return { kind: 'next', member: cutOff.name }
  const other = sick.find(({ member }) => sick.length > 1 || !waiting.some(({ name }) => name === member))
  if (other) return { kind: 'blocked', ...other }
  const repair = waiting.find(({ name }) => name === sick[0]?.member)
  if (repair) return { kind: 'next', member: repair.name }
  const leader = findLeader(view)?.name
  const next =
    waiting.find(({ wasDown }) => wasDown) ?? waiting.find(({ name }) => name !== leader) ?? waiting[0]!
  return { kind: 'next', member: next.name }
}

/**
 * Verifies on new connections that a member serves its new certificate, and that the members in `beside`
 * accept it as server and as client. Rejects with the reason otherwise. `serves` includes the client port:
 * without a quorum a member listens only to its peers.
 */
export type VerifyCertificate = (
  member: string,
  about: { readonly beside: readonly string[]; readonly serves: boolean },
) => Promise<void>

/** etcd reads the certificate at each handshake, so one that is rejected for this long stays rejected. */
const VERIFY_MS = 10_000

/**
 * After the health gate, replaces one member's key and certificate under its host's revert timer, and
 * confirms them once they work on new connections. Starts etcd only if it is not running. On a failure,
 * restores the old pair and throws RollFailure.
 */
const renewMember = async (work: EngineState, turn: Turn, prove: VerifyCertificate): Promise<void> => {
  const { member } = turn
  const { driver } = work
  const view = await gateBeforeRenewal(work, turn)
  const pending = await armAndSwap(work, member, view)
  if (work.cancelledAt === undefined && findMember(view, member)?.mainPid === 0) {
    const call = () => driver.restart(member)
    await stepOrRevert(work, pending, { phase: 'restart', what: `${member} could not be started`, call })
  }
  if (work.cancelledAt !== undefined) {
    const what = `${describeAbort(work.signal)} before it was confirmed`
    throw await revertAndExplain(work, pending, { what, started: false })
  }
  await verifyOrRollBack(work, turn, pending, prove)
  if (!wasCutOff(work, member)) await soakOrRevert(work, turn, pending, view)
  await confirmSwap(work, pending, { done: 'certificate renewed, without a restart', isSoaked: true })
  work.rolled.push(member)
  endPhase(work, true)
}

const wasCutOff = ({ task }: EngineState, member: string): boolean =>
  task.members.some(({ name, cutOff }) => name === member && cutOff === true)

/**
 * Waits until the cluster is healthy, apart from the members in `sick`, and returns that view, or throws
 * RollFailure. Skips the check if the others reject this member's old certificate: the member is down
 * already.
 */
const gateBeforeRenewal = async (work: EngineState, { member, sick }: Turn): Promise<ClusterView> => {
  enterPhase(work, member, 'gate')
  const until = work.driver.now() + work.policy.timeoutMs
  const judge = wasCutOff(work, member)
    ? () => ({ ok: true }) as const
    : judgeBeforeChange(work, member, sick)
  const { verdict, view, cancelled } = await waitFor(work, judge, { until, closely: [member] })
  if (cancelled) throw cancelledBefore(work, `${member} was touched`)
  if (verdict.ok && view) return view
  throw rollFailure(work, {
    what: `the cluster is not healthy, so the certificate of ${member} was not replaced`,
    ...refusalFacts(verdict),
  })
}

const verifyOrRollBack = async (
  work: EngineState,
  turn: Turn,
  pending: PendingChange,
  prove: VerifyCertificate,
): Promise<void> => {
  enterPhase(work, turn.member, 'prove')
  const failed = await verifyWithRetries(work, turn, pending, prove)
  if (failed === undefined) return
  throw await revertAndExplain(work, pending, {
    what: hadNoHandshake(failed.error)
      ? 'its new certificate could not be checked'
      : 'its new certificate is rejected',
    why: errorClause(failed.error),
    started: false,
  })
}

/** The errors of sshd and the kernel for connections that fail before any certificate is shown. */
const NO_HANDSHAKE = /connection refused|ECONNREFUSED|no route to host|unreachable|timed out/i

const hadNoHandshake = (error: unknown): boolean =>
  errorChain(error).some((one) => one instanceof NoAnswer) || NO_HANDSHAKE.test(errorClause(error))

/**
 * Verifies a member's new certificate on new connections. Retries for a limited time, because connections
 * also fail for other reasons. Returns the last error, or undefined on success.
 */
const verifyWithRetries = async (
  work: EngineState,
  { member, sick }: Turn,
  pending: PendingChange,
  prove: VerifyCertificate,
): Promise<{ readonly error: unknown } | undefined> => {
  const { driver, policy, task } = work
  const timeoutMs = wasCutOff(work, member) ? policy.timeoutMs : Math.min(VERIFY_MS, policy.timeoutMs)
  const until = Math.min(driver.now() + timeoutMs, pending.armedUntil - RESERVE_MS)
  const beside = task.members
    .map(({ name }) => name)
    .filter((name) => name !== member && (work.rolled.includes(name) || !isUnfitAsPeer(work, sick, name)))
  return retry(work, () => prove(member, { beside, serves: task.clusterId !== '' }), {
    shouldStop: () => work.cancelledAt !== undefined || driver.now() + policy.pollMs > until,
    wake: work.signal,
  }).then(
    () => undefined,
    (error: unknown) => ({ error }),
  )
}

/**
 * A member cannot verify another member's certificate if it is unhealthy or its own certificate is rejected.
 */
const isUnfitAsPeer = (work: EngineState, sick: readonly string[], name: string): boolean =>
  wasCutOff(work, name) || sick.includes(name)

/**
 * Waits until the renewed member and all others outside `sick` have stayed healthy for the soak time.
 * Otherwise restores the old key and certificate, and throws RollFailure.
 */
const soakOrRevert = async (
  work: EngineState,
  { member, sick }: Turn,
  pending: PendingChange,
  before: ClusterView,
): Promise<void> => {
  const { driver, policy } = work
  const seen = findMember(before, member)
  const process = seen && seen.mainPid !== 0 ? { pid: seen.mainPid, restarts: seen.restarts } : undefined
  enterPhase(work, member, 'soak')
  const itself = steadyMemberCheck(work, { ...memberRequirements(work, member), process }, sick)
  const others = judgeAllExcept(work, [member, ...sick])
  const until = Math.min(driver.now() + policy.timeoutMs + policy.soakMs, pending.armedUntil - RESERVE_MS)
  const { verdict, view, cancelled } = await waitFor(
    work,
    (latest, index) => {
      const verdict = itself(latest, index)
      return verdict.ok ? others(latest, index) : verdict
    },
    { until, steadyMs: policy.soakMs, closely: [member], onCancel: 'finish' },
  )
  if (verdict.ok) return
  throw await revertAndExplain(work, pending, {
    what: cancelled
      ? `${describeAbort(work.signal)} before it was confirmed`
      : `${member} did not stay healthy with its new certificate`,
    ...(cancelled ? {} : { why: describeRefusal(verdict, member), blames: verdict.member }),
    seen: view,
    started: false,
  })
}

/** Neither an alarm nor a full database may block the renewal of a certificate. */
const ignoringAlarmsAndSize = (view: ClusterView): ClusterView => ({
  ...view,
  alarms: [],
  members: view.members.map((member) =>
    member.status ? { ...member, status: { ...member.status, dbSize: 0 } } : member,
  ),
})

export const RENEW_RULES: RollRules = {
  judgeMember: (view, want) => judgeMember(ignoringAlarmsAndSize(view), want),
  judgeCluster: (view, want) => judgeCluster(ignoringAlarmsAndSize(view), want),
  nextMember: nextRenewal,
}

/**
 * Returns the engine that settles an earlier run's unconfirmed changes, then replaces certificates one member
 * at a time, without restarts. Each is confirmed or reverted after `prove` has tried it on new connections.
 * Rejected certificates come first and need no healthy cluster. Needs `RENEW_RULES`; throws RollFailure.
 */
export const createRenewalEngine = (prove: VerifyCertificate) =>
  defineEngine<RollResult>(async (work) => {
    await settleUnconfirmedMembers(work, 'continue')
    await oneByOne(work, (turn) => renewMember(work, turn, prove))
    await verifyAfterRenewal(work)
    return successResult(work)
  })

/**
 * If there was no quorum before the renewal, an unhealthy cluster is only logged, because the caller observes
 * the hosts and plans again.
 */
const verifyAfterRenewal = async (work: EngineState): Promise<void> => {
  const { driver, policy, task } = work
  if (work.rolled.length === 0) return
  enterPhase(work, '', 'whole cluster')
  const { verdict, cancelled } = await waitFor(work, (view, index) => judgeRenewed(work, view, index), {
    until: driver.now() + policy.timeoutMs,
  })
  if (cancelled) throw cancelledBefore(work, 'the health check of the whole cluster had finished')
  if (verdict.ok) return
  if (task.clusterId === '')
    return driver.say(`the new certificates are served, but ${describeRefusal(verdict)}`)
  throw rollFailure(work, {
    what: 'the new certificates are served, but the cluster is not healthy',
    ...refusalFacts(verdict),
  })
}

/**
 * Checks the health of the whole cluster after a renewal. If a rejected certificate was replaced, checks only
 * the renewed members: later stages handle the others.
 */
const judgeRenewed = (work: EngineState, view: ClusterView, index: string | undefined): Verdict => {
  const { task, rules } = work
  const repaired = task.members.some(({ name, cutOff }) => cutOff === true && work.rolled.includes(name))
  if (!repaired) return judgeAllExcept(work, [])(view, index)
  for (const name of work.rolled) {
    const clusterId = task.clusterId || (findMember(view, name)?.status?.clusterId ?? '')
    const verdict = rules.judgeMember(view, { ...memberRequirements(work, name), clusterId })
    if (!verdict.ok) return verdict
  }
  return PASSED
}
