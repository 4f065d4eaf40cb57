// Certificate renewal: replaces each member's key and certificate without a restart.

import { errorClause, NoAnswer, errorChain } from '../failure.js'
import { describeAbort } from '../time/abort.js'
import { defineEngine } from './engine.js'
import { checkCluster, checkMember } from './gates.js'
import {
  type ClusterView,
  type RolloutTask,
  describeFailedCheck,
  failedCheckFacts,
  PASSED,
  type Verdict,
  type RolloutResult,
} from './driver.js'
import {
  rollBackAndExplain,
  ROLLBACK_MARGIN_MS,
  type PendingChange,
  resolveUnconfirmedMembers,
} from './rollback.js'
import { cancelledBefore, rolloutFailure } from './rollout-failure.js'
import { startTimerAndSwap, confirmSwap, stepOrRollBack } from './swap.js'
import { type Turn, takeTurns } from './turns.js'
import { findLeader, findMember, isHostUnreachable } from './view.js'
import { retry, waitFor } from './wait.js'
import {
  type NextMember,
  type Unhealthy,
  clusterCheckExcept,
  preChangeCheck,
  steadyMemberCheck,
  memberRequirements,
  endPhase,
  enterPhase,
  type EngineState,
  successResult,
  type RolloutRules,
} from './state.js'

/**
 * Chooses the next member to get a new certificate, in this order:
 * 1. Members whose certificate their peers reject, because they are down already.
 * 2. The only unhealthy member. From here on, any other unhealthy voter blocks the renewal.
 * 3. Members that the plan saw down.
 * 4. Followers in the order of `hosts`, and then the leader.
 */
const nextRenewal = (
  view: ClusterView,
  task: RolloutTask,
  done: readonly string[],
  unhealthy: readonly Unhealthy[],
): NextMember => {
  const waiting = task.members.filter(({ name, needsChange }) => needsChange && !done.includes(name))
  if (waiting.length === 0) return { kind: 'finished' }
  const rejected = waiting.find(
    ({ name, isCertRejected }) => isCertRejected === true && !isHostUnreachable(view, name),
  )
  if (rejected) return { kind: 'next', member: rejected.name }
  const blocker = unhealthy.find(
    ({ member }) => unhealthy.length > 1 || !waiting.some(({ name }) => name === member),
  )
  if (blocker) return { kind: 'blocked', ...blocker }
  const toRepair = waiting.find(({ name }) => name === unhealthy[0]?.member)
  if (toRepair) return { kind: 'next', member: toRepair.name }
  const leader = findLeader(view)?.name
  const next =
    waiting.find(({ wasDown }) => wasDown) ?? waiting.find(({ name }) => name !== leader) ?? waiting[0]!
  return { kind: 'next', member: next.name }
}

/**
 * Verifies on new connections that a member serves its new certificate, and that the `peers` accept it as
 * server and as client. Rejects with the reason otherwise. `serves` also checks the client port; without a
 * quorum, a member listens only to its peers.
 */
export type VerifyCertificate = (
  member: string,
  options: { readonly peers: readonly string[]; readonly serves: boolean },
) => Promise<void>

/** etcd rereads the certificate at each handshake, so a certificate that is rejected for this long is bad. */
const VERIFY_MS = 10_000

/**
 * After the health gate, replaces one member's key and certificate under its host's rollback timer, and
 * confirms them once they work on new connections. Starts etcd only if it is not running. On a failure,
 * restores the old pair and throws RolloutFailure.
 */
const renewMember = async (engine: EngineState, turn: Turn, verify: VerifyCertificate): Promise<void> => {
  const { member } = turn
  const { driver } = engine
  const view = await gateBeforeRenewal(engine, turn)
  const pending = await startTimerAndSwap(engine, member, view)
  if (engine.cancelledAt === undefined && findMember(view, member)?.mainPid === 0) {
    const call = () => driver.restart(member)
    await stepOrRollBack(engine, pending, { phase: 'restart', what: `${member} could not be started`, call })
  }
  if (engine.cancelledAt !== undefined) {
    const what = `${describeAbort(engine.signal)} before it was confirmed`
    throw await rollBackAndExplain(engine, pending, { what, wasRestarted: false })
  }
  await verifyOrRollBack(engine, turn, pending, verify)
  if (!wasCertRejected(engine, member)) await soakOrRollBack(engine, turn, pending, view)
  const journalEntry = 'certificate renewed, without a restart'
  // A member whose old certificate was rejected needs no soak, so none is left to the next run either.
  await confirmSwap(engine, pending, { journalEntry, isSoaked: true })
  engine.finishedMembers.push(member)
  endPhase(engine, true)
}

const wasCertRejected = ({ task }: EngineState, member: string): boolean =>
  task.members.some(({ name, isCertRejected }) => name === member && isCertRejected === true)

/**
 * Waits until the cluster is healthy, apart from the members in `unhealthy`, and returns that view, or throws
 * RolloutFailure. Skips the check if the others reject this member's old certificate: the member is down
 * already.
 */
const gateBeforeRenewal = async (engine: EngineState, { member, unhealthy }: Turn): Promise<ClusterView> => {
  enterPhase(engine, member, 'gate')
  const until = engine.driver.now() + engine.policy.timeoutMs
  const check = wasCertRejected(engine, member) ? () => PASSED : preChangeCheck(engine, member, unhealthy)
  const { verdict, view, cancelled } = await waitFor(engine, check, { until, queryHosts: [member] })
  if (cancelled) throw cancelledBefore(engine, `${member} was touched`)
  if (verdict.ok && view) return view
  throw rolloutFailure(engine, {
    what: `the cluster is not healthy, so the certificate of ${member} was not replaced`,
    ...failedCheckFacts(verdict),
  })
}

const verifyOrRollBack = async (
  engine: EngineState,
  turn: Turn,
  pending: PendingChange,
  verify: VerifyCertificate,
): Promise<void> => {
  enterPhase(engine, turn.member, 'prove')
  const failed = await verifyWithRetries(engine, turn, pending, verify)
  if (failed === undefined) return
  throw await rollBackAndExplain(engine, pending, {
    what: hadNoHandshake(failed.error)
      ? 'its new certificate could not be checked'
      : 'its new certificate is rejected',
    why: errorClause(failed.error),
    wasRestarted: false,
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
  engine: EngineState,
  { member, unhealthy }: Turn,
  pending: PendingChange,
  verify: VerifyCertificate,
): Promise<{ readonly error: unknown } | undefined> => {
  const { driver, policy, task } = engine
  const timeoutMs = wasCertRejected(engine, member) ? policy.timeoutMs : Math.min(VERIFY_MS, policy.timeoutMs)
  const until = Math.min(driver.now() + timeoutMs, pending.rollbackAt - ROLLBACK_MARGIN_MS)
  const peers = task.members
    .map(({ name }) => name)
    .filter(
      (name) =>
        name !== member && (engine.finishedMembers.includes(name) || !isUnfitAsPeer(engine, unhealthy, name)),
    )
  // The cluster ID is empty if there was no quorum, and the client port then serves nothing.
  return retry(engine, () => verify(member, { peers, serves: task.clusterId !== '' }), {
    shouldStop: () => engine.cancelledAt !== undefined || driver.now() + policy.pollMs > until,
    wake: engine.signal,
  }).then(
    () => undefined,
    (error: unknown) => ({ error }),
  )
}

/** A member cannot verify another's certificate if it is unhealthy, or if its peers reject it. */
const isUnfitAsPeer = (engine: EngineState, unhealthy: readonly string[], name: string): boolean =>
  wasCertRejected(engine, name) || unhealthy.includes(name)

/**
 * Waits until the renewed member and all others outside `unhealthy` have stayed healthy for the soak time.
 * Otherwise restores the old key and certificate, and throws RolloutFailure.
 */
const soakOrRollBack = async (
  engine: EngineState,
  { member, unhealthy }: Turn,
  pending: PendingChange,
  before: ClusterView,
): Promise<void> => {
  const { driver, policy } = engine
  const current = findMember(before, member)
  const process =
    current && current.mainPid !== 0 ? { pid: current.mainPid, restarts: current.restarts } : undefined
  enterPhase(engine, member, 'soak')
  const checkItself = steadyMemberCheck(engine, { ...memberRequirements(engine, member), process }, unhealthy)
  const checkOthers = clusterCheckExcept(engine, [member, ...unhealthy])
  const until = Math.min(
    driver.now() + policy.timeoutMs + policy.soakMs,
    pending.rollbackAt - ROLLBACK_MARGIN_MS,
  )
  const { verdict, view, cancelled } = await waitFor(
    engine,
    (latest, leaderIndex) => {
      const verdict = checkItself(latest, leaderIndex)
      return verdict.ok ? checkOthers(latest, leaderIndex) : verdict
    },
    { until, soakMs: policy.soakMs, queryHosts: [member], onCancel: 'finish' },
  )
  if (verdict.ok) return
  throw await rollBackAndExplain(engine, pending, {
    what: cancelled
      ? `${describeAbort(engine.signal)} before it was confirmed`
      : `${member} did not stay healthy with its new certificate`,
    ...(cancelled ? {} : { why: describeFailedCheck(verdict, member), blamedMember: verdict.member }),
    view,
    wasRestarted: false,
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

export const RENEW_RULES: RolloutRules = {
  checkMember: (view, required) => checkMember(ignoringAlarmsAndSize(view), required),
  checkCluster: (view, required) => checkCluster(ignoringAlarmsAndSize(view), required),
  nextMember: nextRenewal,
}

/**
 * Returns the procedure that replaces certificates one member at a time, without restarts. It first resolves
 * an earlier run's unconfirmed changes. Needs `RENEW_RULES`; throws RolloutFailure.
 */
export const createRenewalEngine = (verify: VerifyCertificate) =>
  defineEngine<RolloutResult>(async (engine) => {
    await resolveUnconfirmedMembers(engine, 'continue')
    await takeTurns(engine, (turn) => renewMember(engine, turn, verify))
    await verifyAfterRenewal(engine)
    return successResult(engine)
  })

/**
 * If there was no quorum before the renewal, an unhealthy cluster is only logged, because the caller observes
 * the hosts and plans again.
 */
const verifyAfterRenewal = async (engine: EngineState): Promise<void> => {
  const { driver, policy, task } = engine
  if (engine.finishedMembers.length === 0) return
  enterPhase(engine, '', 'whole cluster')
  const check = (view: ClusterView, leaderIndex?: string) => checkRenewed(engine, view, leaderIndex)
  const { verdict, cancelled } = await waitFor(engine, check, { until: driver.now() + policy.timeoutMs })
  if (cancelled) throw cancelledBefore(engine, 'the health check of the whole cluster had finished')
  if (verdict.ok) return
  if (task.clusterId === '')
    return driver.say(`the new certificates are served, but ${describeFailedCheck(verdict)}`)
  throw rolloutFailure(engine, {
    what: 'the new certificates are served, but the cluster is not healthy',
    ...failedCheckFacts(verdict),
  })
}

/**
 * Checks the health of the whole cluster after a renewal. If a rejected certificate was replaced, checks only
 * the renewed members: later stages handle the others.
 */
const checkRenewed = (engine: EngineState, view: ClusterView, leaderIndex: string | undefined): Verdict => {
  const { task, rules } = engine
  const hasRepaired = task.members.some(
    ({ name, isCertRejected }) => isCertRejected === true && engine.finishedMembers.includes(name),
  )
  if (!hasRepaired) return clusterCheckExcept(engine, [])(view, leaderIndex)
  for (const name of engine.finishedMembers) {
    const clusterId = task.clusterId || (findMember(view, name)?.status?.clusterId ?? '')
    const verdict = rules.checkMember(view, { ...memberRequirements(engine, name), clusterId })
    if (!verdict.ok) return verdict
  }
  return PASSED
}
