import { startCanary, type Canary, type CanaryStart, type CanaryEndpoint } from '../apply/canary.js'
import type { ApplyContext, HostContext } from '../apply/context.js'
import { sshWorld } from '../apply/world.js'
import { everyoneIn } from '../cluster/desired.js'
import type { Member } from '../cluster/member.js'
import type { Observed } from '../cluster/observed.js'
import type { RollPhase } from '../cluster/roll-phase.js'
import { type Engine, ROLL_RULES } from '../engine/engine.js'
import type { RollListener, RollPolicy, RollTask } from '../engine/port.js'
import { RollFailure } from '../engine/stop.js'
import { requestMsOf } from '../etcd/etcdctl.js'
import { gatewayIsOff } from '../etcd/flags.js'
import { presentPlace } from '../etcd/settings.js'
import { sentenceOf } from '../failure.js'
import { etcdctlOn } from '../host/etcdctl.js'
import { audit } from '../host/service.js'
import { accessOf } from '../observe/cluster.js'
import { etcdctlWriter } from '../observe/commit-probe.js'
import {
  gatewayWriter,
  memberAgent,
  type MemberSession,
  memberSessions,
  openGateways,
} from '../observe/gateway.js'
import { keptLoopback } from '../observe/loopback.js'
import type { ReadyPlan } from '../plan/plan.js'
import { sealedTo } from '../runner/files.js'
import { runHook } from '../runner/shell.js'
import type { ForwardedTls } from '../ssh/forward.js'
import type { HostSession } from '../ssh/port.js'
import { atMost } from '../time/abort.js'
import { clientTls } from './client-tls.js'
import { showLastStart } from './diagnose.js'
import { makeMaterials } from './materials.js'
import { type Run, runFor } from './run.js'

/** etcdctl starts a process on a host for each write: less often, and with more time. */
const BY_ETCDCTL = { everyMs: 500, tryMs: 5000 } as const
const ETCDCTL_TIMEOUT_MS = 2000

/**
 * Starts the canary of a roll, through every host of `sessions`, and where members answer until they are restarted (`places`); sessions have to work after a cancel too, so that its key can be
 * removed. Says how it writes; undefined, with a notice, where it may not or cannot write. Never rejects for that: it only watches.
 */
export const beginCanary = async (
  run: Run,
  sessions: readonly HostSession[],
  tls: ForwardedTls | undefined,
  places: readonly Member[] = [],
): Promise<Canary | undefined> => {
  const members = [
    ...memberSessions({ members: places }, sessions),
    ...memberSessions(run.inputs.desired, sessions),
  ]
  if (members.length === 0) return undefined
  const first: CanaryStart = gatewayIsOff(run.inputs.desired)
    ? { kind: 'unusable', reason: 'the inputs switch off the JSON gateway' }
    : await throughGateway(members, tls)
  if (first.kind !== 'unusable') return canaryOrReason(run, first)
  run.ci.info(
    `The canary writes with etcdctl on the hosts, ${1000 / BY_ETCDCTL.everyMs} times a second at most, so its gaps are coarse: ${first.reason}`,
  )
  return canaryOrReason(run, await throughEtcdctl(run, members))
}

const throughGateway = async (
  ways: readonly MemberSession[],
  tls: ForwardedTls | undefined,
): Promise<CanaryStart> => {
  if (!tls)
    return {
      kind: 'unusable',
      reason: 'the runner has no client certificate that every member accepts',
    }
  const endpoints = ways.map(({ member, session }): CanaryEndpoint => {
    const agent = memberAgent(session, member, tls)
    return {
      member: member.name,
      writer: gatewayWriter(agent, member.clientUrl),
      close: () => agent.destroy(),
    }
  })
  return startCanary({ endpoints })
}

const throughEtcdctl = (run: Run, ways: readonly MemberSession[]): Promise<CanaryStart> => {
  const endpoints = ways.map(({ member, session }): CanaryEndpoint => {
    const access = accessOf(run.inputs.desired, member.clientUrl, ETCDCTL_TIMEOUT_MS)
    return {
      member: member.name,
      writer: etcdctlWriter({ run: etcdctlOn(session), access }),
      close: () => {},
    }
  })
  return startCanary({ endpoints, ...BY_ETCDCTL })
}

const canaryOrReason = (run: Run, start: CanaryStart): Canary | undefined => {
  if (start.kind === 'running') return start.canary
  run.ci.info(
    start.kind === 'denied'
      ? `No canary: authentication is on and does not let it write (${start.reason}), so the write gap is not measured.`
      : `No canary, so the write gap is not measured: ${start.reason}`,
  )
  return undefined
}

/** Each phase as what is being done, after the member's name. */
const DOING: Readonly<Record<RollPhase, string>> = {
  'earlier run': 'confirming or reverting what an earlier run left',
  gate: 'checking that all others are healthy before it is stopped',
  'before-member': 'running before-member',
  'hand over': 'handing over the leadership',
  arm: 'starting the timer that would revert it',
  swap: 'swapping its files',
  restart: 'restarting',
  defragment: 'defragmenting its database',
  add: 'being added as a learner',
  start: 'being started for the first time',
  'catch up': 'catching up with the leader',
  promote: 'being promoted to a voter',
  remove: 'being removed from the member list',
  move: 'being moved',
  prove: 'checking with new connections that its new certificate is accepted',
  join: 'becoming healthy',
  soak: 'staying healthy',
  confirm: 'confirming',
  'gate after': 'checking that all are healthy',
  'after-member': 'running after-member',
  revert: 'being reverted',
  look: 'looking at all members',
  choose: 'waiting until it is safe to continue with the next member',
  'compare data': "comparing the members' data",
  'whole cluster': 'waiting until the whole cluster is healthy',
}

interface Turn {
  readonly name: string
  readonly ms: number
}

/** Keeps what a roll goes through for the report, and tells it in the log while it goes on. */
export const rollListener = (
  run: Run,
  canary: Canary | undefined,
): { readonly listener: RollListener; readonly turns: () => readonly Turn[] } => {
  let doing = ''
  let turn = ''
  const turns: Turn[] = []
  const takeTurn = (member: string): void => {
    if (!canary || member === turn) return
    const ms = canary.turn()
    if (turn !== '') turns.push({ name: turn, ms })
    turn = member
  }
  const listener: RollListener = {
    began: (member, phase) => {
      takeTurn(member)
      doing = `${member === '' ? '' : `${member}: `}${DOING[phase]}`
      run.live.clear()
      run.live.set(doing)
    },
    waiting: (reason) => run.live.set(reason === '' ? doing : `${doing}: ${reason}`),
    ended: (span) => {
      run.live.clear()
      run.progress.spans.push({ ...span, from: Math.round(span.from), to: Math.round(span.to) })
    },
    looked: ({ members }) => {
      run.progress.lastSeen = members.map(({ name, status, ready, activeState, subState }) => ({
        member: name,
        version: status?.version ?? '',
        isLeader: status !== undefined && status.leader === status.memberId,
        ready,
        state: activeState === '' ? '' : `${activeState}/${subState}`,
      }))
    },
    defragmented: (of) => void run.progress.defragmented.push(of),
    decided: (what) => run.ci.notice(what),
  }
  return {
    listener,
    turns: () => {
      takeTurn('')
      return turns
    },
  }
}

/** Time between two looks at the cluster, milliseconds. */
const POLL_MS = 100
/** How long the member in hand may still take after a cancel, of the 6 s there are in all; else it is reverted. Milliseconds. */
const CANCEL_GRACE_MS = 3000
/** What stopping the canary may take after a cancel: a host that went silent must not take the time of what is to be told. */
const LAST_MS = 1200
const HOOK_MS = 600_000

/** What hooks are told of each act. */
type Step = 'roll' | 'defrag' | 'join' | 'remove' | 'move'
const STEPS: Readonly<Record<NonNullable<RollTask['act']>, Step>> = {
  roll: 'roll',
  renew: 'roll',
  defragment: 'defrag',
  join: 'join',
  remove: 'remove',
  move: 'move',
}

export interface ConductWork {
  /** Sessions that go on working after a cancel: what was begun has to be finished or taken back. */
  readonly steady: readonly HostSession[]
  /** Members that this run has reverted already, as an earlier one had left them unconfirmed. */
  readonly undone?: readonly string[]
  /** PEM of the CA file of each member, as it was when the plan was made. */
  readonly memberCas: readonly string[]
  /** How long etcd works on a request before it gives up (`requestMsOf`), milliseconds. */
  readonly requestMs: number
  /** Members of the task that answer at another place until they are restarted; absent: none. */
  readonly places?: readonly Member[]
  /** Members of the task that are down, and whom nobody asks. */
  readonly gone?: readonly Member[] | undefined
}

/** Has the engine go its `way` over the hosts, with the canary writing, and what it goes through kept and told. Throws RollFailure. */
export const runEngine = async <T>(
  run: Run,
  { steady: all, undone = [], memberCas, requestMs, places = [], gone = [] }: ConductWork,
  task: RollTask,
  way: Engine<T>,
  rules = ROLL_RULES,
): Promise<T> => {
  const { desired } = run.inputs
  const steady = all.filter(({ member }) => desired.members.some(({ name }) => name === member))
  const tls = await clientTls(run, memberCas)
  const gateways = openGateways(desired, steady, tls)
  const loopbacks = new Map(steady.map((session) => [session.member, keptLoopback(session)]))
  // Without a quorum nobody takes a write.
  const writes = desired.roll.canary && task.clusterId !== ''
  const { full = [] } = task
  if (writes && full.length > 0) {
    run.ci.info(
      `No canary, so the write gap is not measured: the database of ${full.join(', ')} is near its quota, so a write could raise the NOSPACE alarm`,
    )
  }
  const canary = writes && full.length === 0 ? await beginCanary(run, steady, tls, places) : undefined
  const heard = rollListener(run, canary)
  // A connection that was open before an exchange tells nothing of the new pair: etcdctl makes one for each call.
  let exchanged = ''
  try {
    const world = sshWorld({
      desired,
      gone,
      places,
      requestMs,
      sessions: steady,
      gatewayOf: (name) => (name === exchanged ? undefined : gateways.of(name)),
      loopbackOf: (name) => loopbacks.get(name),
      run: { url: run.place.runUrl, actor: run.place.actor },
      hook: (when, member) => hook(run, when, member, STEPS[task.act ?? 'roll']),
      writeGap: () => canary?.gap(),
      lastWords: (session) => showLastStart(run, session),
      say: (line) => run.ci.info(line),
    })
    const swap = (member: string): Promise<void> => {
      exchanged = task.act === 'renew' ? member : ''
      return world.swap(member)
    }
    return await way(
      { ...task, undone },
      policyOf(run),
      { ...world, swap },
      run.signal,
      rules,
      heard.listener,
    )
  } catch (error) {
    if (error instanceof RollFailure && STEPS[task.act ?? 'roll'] === 'roll') run.progress.roll = error.result
    throw error
  } finally {
    gateways.close()
    for (const loopback of loopbacks.values()) loopback.close()
    await stopCanary(run, canary, heard)
  }
}

const stopCanary = async (
  run: Run,
  canary: Canary | undefined,
  { turns }: ReturnType<typeof rollListener>,
): Promise<void> => {
  if (!canary) return
  const stopping = canary.stop()
  await (run.signal.aborted ? atMost(stopping, LAST_MS) : stopping)
  const { longestMs, failed } = canary.gap()
  const limitMs = run.inputs.desired.roll.maxWriteGapMs
  const before = run.progress.writeGap
  run.progress.writeGap = {
    longestMs: Math.max(longestMs, before?.longestMs ?? 0),
    failed: failed + (before?.failed ?? 0),
    limitMs,
    turns: [...(before?.turns ?? []), ...turns()],
  }
  run.ci.info(`longest write gap ${Math.round(longestMs)} ms, ${failed} failed writes`)
}

const policyOf = ({ inputs: { desired } }: Run): RollPolicy => ({
  timeoutMs: desired.health.timeoutMs,
  soakMs: desired.roll.soakMs,
  maxWriteGapMs: desired.roll.maxWriteGapMs,
  pollMs: POLL_MS,
  cancelGraceMs: CANCEL_GRACE_MS,
  allowDowntime: desired.roll.allowDowntime,
})

const hook = async (run: Run, when: 'before' | 'after', member: Member, step: Step): Promise<boolean> => {
  const { beforeMember, afterMember } = run.inputs.desired.roll
  const command = when === 'before' ? beforeMember : afterMember
  if (command === '') return false
  await runHook(command, {
    name: `${when}-member`,
    member: member.name,
    endpoint: member.clientUrl,
    step,
    timeoutMs: HOOK_MS,
    say: (line) => run.ci.info(line),
    signal: run.signal,
  })
  return true
}

export interface Leg {
  readonly observed: Observed
  readonly sessions: readonly HostSession[]
  /** Sessions that go on working after a cancel. */
  readonly steady: readonly HostSession[]
  /** Members that this run has reverted already, as an earlier one had left them unconfirmed; more are added. */
  readonly undone: string[]
  /** What state things are in as long as nothing of this leg is done, one clause. */
  readonly untouched: string
  readonly verify: () => Promise<void>
}

/** A host, whose unit is asked for where one is written: whoever writes none plans none. Throws Error where it is asked for all the same. */
const hostContext = ({ units }: ReadyPlan, host: Omit<HostContext, 'unit'>): HostContext => ({
  ...host,
  get unit() {
    const unit = units.find(({ member }) => member === host.member.name)
    if (unit === undefined) throw new Error(`no unit was planned for ${host.member.name}`)
    return unit
  },
})

/** What the executors of a plan work with. */
export const contextOf = (
  run: Run,
  plan: ReadyPlan,
  { observed, sessions, steady, undone, untouched, verify }: Leg,
): ApplyContext => {
  const { ci, progress, place, inputs, live, signal, startedAt, part } = run
  const placeOf = (member: Member): Member => {
    const host = observed.hosts.find((candidate) => candidate.member === member.name)
    return host ? presentPlace(member, host) : member
  }
  const memberCas = observed.hosts.map(({ files }) => files.ca?.text ?? '')
  const requestMs = requestMsOf(inputs.desired, observed.hosts)
  return {
    desired: inputs.desired,
    observed,
    plan,
    steady,
    live,
    signal,
    startedAt,
    part,
    untouched,
    verify,
    hosts: everyoneIn(inputs.desired).flatMap((member) => {
      const session = sessions.find((candidate) => candidate.member === member.name)
      const host = observed.hosts.find((candidate) => candidate.member === member.name)
      return session && host
        ? [hostContext(plan, { member, place: placeOf(member), session, machine: host.machine })]
        : []
    }),
    materials: makeMaterials(run),
    say: (line) => ci.info(line),
    notice: (text) => ci.notice(text),
    warn: (text) => ci.warning(text),
    audit: ({ member, session }, what) =>
      audit(session, { what, run: place.runUrl, actor: place.actor }).catch((error: unknown) =>
        ci.info(`${member.name}: could not write the audit line to its journal: ${sentenceOf(error)}`),
      ),
    touches: () => {
      progress.changed = true
    },
    seal: (plain) => sealedTo(inputs.desired.snapshot.encryptTo, plain),
    conduct: (task, way, rules, { asked: members, gone } = { asked: inputs.desired.members }) => {
      const as = runFor(run, { ...inputs.desired, members })
      const places = members.filter((member) => placeOf(member) !== member).map(placeOf)
      return runEngine(as, { steady, undone, memberCas, requestMs, places, gone }, task, way, rules)
    },
    keep: {
      snapshot: (taken) => {
        progress.snapshot = taken
      },
      rolled: (result) => {
        progress.roll = result
      },
      putBack: (members) => void undone.push(...members),
    },
  }
}
