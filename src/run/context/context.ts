import type { Canary } from '../../apply/canary.js'
import type { ApplyContext, StageContext } from '../../apply/context.js'
import { sshDriver } from '../../apply/ssh-driver.js'
import { sshTurnMarkers } from '../../apply/turn-markers.js'
import { stayingAndLeavingMembers } from '../../cluster/desired.js'
import type { Member } from '../../cluster/member.js'
import type { Observed } from '../../cluster/observed.js'
import type { PhaseSpan, RollPhase } from '../../cluster/roll/phase.js'
import { type Engine, ROLL_RULES } from '../../engine/engine.js'
import type { RollListener, RollPolicy, RollTask, TurnMarkers } from '../../engine/port.js'
import { RollFailure } from '../../engine/stop.js'
import { requestTimeoutMs } from '../../etcd/api/etcdctl.js'
import { atCurrentAddress } from '../../etcd/settings/settings.js'
import { errorSentence } from '../../failure.js'
import { writeAuditEntry } from '../../host/service.js'
import type { Site } from '../../host/site.js'
import { openGateways } from '../../observe/gateway.js'
import { keptLoopback } from '../../observe/loopback.js'
import type { PlannedUnit, ReadyPlan } from '../../plan/plan.js'
import { turnLine } from '../../report/turn.js'
import { encryptStream } from '../../runner/files.js'
import { count } from '../../text.js'
import { mustHurry, waitAtMost } from '../../time/abort.js'
import { formatDuration, formatTimeOfDay } from '../../time/format.js'
import { clientTls } from '../certificates/client-tls.js'
import { showLastStart } from '../ending/why-it-failed.js'
import { type Run, runFor } from '../run.js'
import { beginCanary } from './canary.js'
import { hookStepOf, runRestoreHook, runTurnHook } from './hooks.js'
import { makeMaterials } from './materials.js'

/** The progress text of each phase, shown after the member's name. */
const PHASE_DESCRIPTIONS: Readonly<Record<RollPhase, string>> = {
  'earlier run': 'confirming or rolling back the change of an earlier run',
  gate: 'checking that all others are healthy before it is stopped',
  'before-member': 'running before-member',
  'hand over': 'transferring leadership',
  arm: 'starting the rollback timer',
  swap: 'replacing its files',
  restart: 'restarting',
  reboot: 'rebooting its host',
  defragment: 'defragmenting its database',
  add: 'being added as a learner',
  start: 'being started for the first time',
  'catch up': 'catching up with the leader',
  promote: 'being promoted to a voter',
  remove: 'being removed from the member list',
  move: 'being moved',
  prove: 'checking with new connections that its new certificate is accepted',
  join: 'waiting for it to become healthy',
  soak: 'checking that it stays healthy',
  'compare health': 'checking that its restart caused no new problem',
  confirm: 'confirming',
  'gate after': 'checking that all are healthy',
  'after-member': 'running after-member',
  'other services': 'waiting for the services that stopped with it',
  revert: 'being rolled back',
  look: 'checking all members',
  choose: 'waiting until it is safe to continue with the next member',
  'compare data': "comparing the members' data",
  'whole cluster': 'waiting until the whole cluster is healthy',
}

interface Turn {
  readonly name: string
  readonly ms: number
}

/**
 * Returns a listener that shows the engine's progress in the log and records it for the report. It logs one
 * line when a member's turn is over. `turns` ends the last turn, and returns the longest pause in writes
 * during the work on each member.
 */
export const rollListener = (
  run: Run,
  canary: Canary | undefined,
  task: Pick<RollTask, 'act' | 'members'>,
): { readonly listener: RollListener; readonly turns: () => readonly Turn[] } => {
  let doing = ''
  let turn = ''
  let spans: PhaseSpan[] = []
  let wasDown = false
  const turns: Turn[] = []
  const endTurn = (member: string, gapMs: number | undefined): void => {
    if (gapMs !== undefined) turns.push({ name: member, ms: gapMs })
    const line = turnLine({
      member,
      spans,
      clockZero: Date.now() - performance.now(),
      isRenewal: task.act === 'renew',
      wasDown,
      leaves: task.members.find(({ name }) => name === member)?.leaves,
      sizes: run.progress.defragmented?.find((sizes) => sizes.member === member),
      gapMs,
    })
    if (line !== undefined) run.ci.info(line)
  }
  const switchTurn = (member: string): void => {
    if (member === turn) return
    const gapMs = canary?.turn()
    if (turn !== '') endTurn(turn, gapMs)
    turn = member
    spans = []
  }
  const listener: RollListener = {
    began: (member, phase) => {
      switchTurn(member)
      if (phase === 'restart')
        wasDown = run.progress.lastSeen?.find((seen) => seen.member === member)?.version === ''
      doing = `${member === '' ? '' : `${member}: `}${PHASE_DESCRIPTIONS[phase]}`
      run.live.clear()
      run.live.set(doing)
    },
    waiting: (reason) => run.live.set(reason === '' ? doing : `${doing}: ${reason}`),
    ended: (span) => {
      run.live.clear()
      spans.push(span)
      const rounded = { ...span, from: Math.round(span.from), to: Math.round(span.to) }
      run.progress.phases = [...(run.progress.phases ?? []), rounded]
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
    defragmented: (sizes) => {
      run.progress.defragmented = [...(run.progress.defragmented ?? []), sizes]
    },
    leftOut: (text) => {
      run.ci.warning(text)
      run.progress.leftOut = [...(run.progress.leftOut ?? []), text]
    },
    decided: (what) => run.ci.notice(`${what} at ${formatTimeOfDay(new Date())}`),
  }
  return {
    listener,
    turns: () => {
      switchTurn('')
      return turns
    },
  }
}

/** Time between two observations of the cluster, in milliseconds. */
const POLL_MS = 100
/** The part of the 6 s after a cancel that the current member gets before it is reverted. */
const CANCEL_GRACE_MS = 3000
/** The rest of those 6 s is for the report. */
const CANCEL_DEADLINE_MS = 4500
/**
 * The limit for stopping the canary after a cancel. An unresponsive host must not use up the time for
 * reporting.
 */
const CANARY_STOP_MS = 1200

export interface EngineHosts {
  readonly observed: Observed
  readonly turns: TurnMarkers
  /** Sites whose sessions survive a cancel, because work in progress must be finished or reverted. */
  readonly cleanupSites: readonly Site[]
  /** Members that this run has already reverted because an earlier run left them unconfirmed. */
  readonly undone?: readonly string[]
  /** PEM of the CA file of each member, as it was when the plan was made. */
  readonly memberCas: readonly string[]
  /** etcd's own request timeout, in milliseconds. */
  readonly requestMs: number
  /** Members at the old addresses where they respond until their restart. */
  readonly places?: readonly Member[]
  /** Members of the task that are down and are not queried. */
  readonly gone?: readonly Member[] | undefined
}

/**
 * Runs an engine on the real hosts, with the user's member hooks, and records its progress. The canary
 * measures writes unless it is off, there is no quorum, or a database is nearly full. Throws RollFailure.
 */
export const runEngine = async <T>(
  run: Run,
  {
    observed,
    turns,
    cleanupSites: all,
    undone = [],
    memberCas,
    requestMs,
    places = [],
    gone = [],
  }: EngineHosts,
  task: RollTask,
  engine: Engine<T>,
  rules = ROLL_RULES,
): Promise<T> => {
  const { desired } = run.inputs
  const cleanupSites = all.filter(({ member }) => desired.members.some(({ name }) => name === member))
  const tls = await clientTls(run, memberCas, all)
  const gateways = openGateways(desired, cleanupSites, tls)
  const loopbacks = new Map(cleanupSites.map((site) => [site.member, keptLoopback(site)]))
  // Without a quorum no member accepts writes.
  const writes = desired.roll.canary && task.clusterId !== ''
  const { full = [] } = task
  if (writes && full.length > 0) {
    run.ci.info(
      `No write probe, so the write gap is not measured: the database of ${full.join(', ')} is near its quota, so a write could raise the NOSPACE alarm`,
    )
  }
  const canary = writes && full.length === 0 ? await beginCanary(run, cleanupSites, tls, places) : undefined
  const recorder = rollListener(run, canary, task)
  // An open connection cannot verify a new certificate. The renewed member is therefore queried with etcdctl,
  // which connects for each call.
  let renewedMember = ''
  try {
    const driver = sshDriver({
      members: desired.members,
      gone,
      places,
      requestMs,
      sites: cleanupSites,
      gatewayOf: (name) => (name === renewedMember ? undefined : gateways.readerFor(name)),
      loopbackOf: (name) => loopbacks.get(name),
      run: { url: run.place.runUrl, actor: run.place.actor },
      turns,
      hook: (when, member) =>
        runTurnHook(run, when, member, { observed, task, unfinished: turns.unfinished }),
      writeGap: () => canary?.gap(),
      lastWords: (site) => showLastStart(run, site),
      say: (line) => run.ci.info(line),
    })
    const swap = (member: string): Promise<void> => {
      renewedMember = task.act === 'renew' ? member : ''
      return driver.swap(member)
    }
    return await engine(
      { ...task, undone },
      rollPolicy(run),
      { ...driver, swap },
      run.signal,
      rules,
      recorder.listener,
    )
  } catch (error) {
    if (error instanceof RollFailure && hookStepOf(task.act) === 'roll') run.progress.roll = error.result
    throw error
  } finally {
    gateways.close()
    for (const loopback of loopbacks.values()) loopback.close()
    await stopCanary(run, canary, recorder)
  }
}

/**
 * Stops the canary, the client that keeps writing during a change. Ends the last member's turn. Logs the
 * longest gap between writes and the failed writes, and adds both to the run's report.
 */
const stopCanary = async (
  run: Run,
  canary: Canary | undefined,
  { turns }: ReturnType<typeof rollListener>,
): Promise<void> => {
  if (!canary) return void turns()
  const stopping = canary.stop()
  await (mustHurry(run.signal) ? waitAtMost(stopping, CANARY_STOP_MS) : stopping)
  const { longestMs, failed } = canary.gap()
  const limitMs = run.inputs.desired.roll.maxWriteGapMs
  const before = run.progress.writeGap
  run.progress.writeGap = {
    longestMs: Math.max(longestMs, before?.longestMs ?? 0),
    failed: failed + (before?.failed ?? 0),
    limitMs,
    turns: [...(before?.turns ?? []), ...turns()],
  }
  run.ci.info(
    `total: longest write gap ${formatDuration(Math.ceil(longestMs))}, ${count(failed, 'failed write')}`,
  )
}

export const rollPolicy = ({ inputs: { desired }, signal }: Run): RollPolicy => ({
  timeoutMs: desired.health.timeoutMs,
  soakMs: desired.roll.soakMs,
  maxWriteGapMs: desired.roll.maxWriteGapMs,
  pollMs: POLL_MS,
  // The kind of cancel is known only once it arrives.
  get cancelGraceMs() {
    return mustHurry(signal) ? CANCEL_GRACE_MS : Math.max(CANCEL_GRACE_MS, desired.health.timeoutMs)
  },
  get cancelDeadlineMs() {
    return mustHurry(signal) ? CANCEL_DEADLINE_MS : undefined
  },
  allowDowntime: desired.roll.allowDowntime,
  hasBeforeHook: desired.roll.beforeMember !== '',
  hasAfterHook: desired.roll.afterMember !== '',
})

export interface StepContext {
  readonly observed: Observed
  readonly sites: readonly Site[]
  /** Sites whose sessions survive a cancel. */
  readonly cleanupSites: readonly Site[]
  /** Members that this run reverted because an earlier run left them unconfirmed. Stages append to it. */
  readonly undone: string[]
  /** The state to report if this step fails before it changes anything, as one clause. */
  readonly untouched: string
}

/** Throws Error for a plan that writes no units. */
const plannedUnit = ({ units }: ReadyPlan, { name }: Member): PlannedUnit => {
  const unit = units.find(({ member }) => member === name)
  if (unit === undefined) throw new Error(`no unit was planned for ${name}`)
  return unit
}

export const createStageContext = (
  { ci, progress, place, inputs, live, signal, startedAt, part }: Run,
  hosts: Pick<StageContext, 'observed' | 'hosts' | 'cleanupSites'>,
): StageContext => ({
  ...hosts,
  desired: inputs.desired,
  live,
  signal,
  startedAt,
  part,
  say: (line) => ci.info(line),
  debug: (line) => ci.debug(line),
  notice: (text) => ci.notice(text),
  warn: (text) => ci.warning(text),
  audit: ({ member, site }, what) =>
    writeAuditEntry(site, { what, run: place.runUrl, actor: place.actor }).catch((error: unknown) =>
      ci.info(`${member.name}: could not write the audit line to its journal: ${errorSentence(error)}`),
    ),
  markChanged: (stage) => {
    progress.changed = true
    progress.begunStages = [...(progress.begunStages ?? []), stage]
  },
})

/** Builds the context for the stages of a plan that was made from an observation of the hosts. */
export const createApplyContext = (
  run: Run,
  plan: ReadyPlan,
  { observed, sites, cleanupSites, undone, untouched: unchangedState }: StepContext,
): ApplyContext => {
  const { progress, inputs } = run
  // The observed process says nothing about a member that this step has restarted or set up again.
  const restarted = new Set<string>()
  const placeOf = (member: Member): Member => {
    const host = observed.hosts.find((candidate) => candidate.member === member.name)
    return host && !restarted.has(member.name) ? atCurrentAddress(member, host) : member
  }
  const memberCas = observed.hosts.map(({ files }) => files.ca?.text ?? '')
  const requestMs = requestTimeoutMs(inputs.desired, observed.hosts)
  const turnMarkersFor = sshTurnMarkers({ desired: inputs.desired, observed, sites: cleanupSites })
  const hosts = stayingAndLeavingMembers(inputs.desired).flatMap((member) => {
    const site = sites.find((candidate) => candidate.member === member.name)
    const host = observed.hosts.find((candidate) => candidate.member === member.name)
    const unit = (): PlannedUnit => plannedUnit(plan, member)
    if (!site || !host) return []
    const known = { member, site, machine: host.machine, unit }
    return {
      ...known,
      get currentMember() {
        return placeOf(member)
      },
    }
  })
  return {
    ...createStageContext(run, { observed, hosts, cleanupSites }),
    hosts,
    plan,
    unchangedState,
    materials: makeMaterials(run),
    restoreHook: (when, member) => runRestoreHook(run, when, member, observed),
    seal: (plain) => encryptStream(inputs.desired.snapshot.encryptTo, plain),
    runEngine: (task, engine, rules, { asked: members, gone } = { asked: inputs.desired.members }) => {
      const narrowed = runFor(run, { ...inputs.desired, members })
      const places = members.filter((member) => placeOf(member) !== member).map(placeOf)
      const turns = turnMarkersFor({ task, members: [...members, ...(gone ?? [])] })
      return runEngine(
        narrowed,
        { observed, turns, cleanupSites, undone, memberCas, requestMs, places, gone },
        task,
        engine,
        rules,
      )
    },
    keep: {
      snapshot: (taken) => {
        progress.snapshot = taken
      },
      rolled: (result) => {
        progress.roll = result
        for (const name of result.rolled) restarted.add(name)
      },
      joining: (members) => members.forEach((name) => restarted.add(name)),
      downtime: (ms) => void (progress.downtimeMs = ms),
      putBack: (members) => void undone.push(...members),
    },
  }
}
