// Builds what the code that changes hosts needs from a run. A run has steps, each planned from one
// observation of the hosts, and a step has stages, such as a snapshot or a rolling restart. Rolling stages
// use the engine, which changes one member at a time, in that member's "turn". Meanwhile, the write probe
// keeps writing a key to measure write gaps: the times in which the cluster accepts no write.
//
// There is one write probe at a time. A `RolloutProbe` wraps it to report its measurements. It starts with
// the engine, or earlier (`isEarly`) for the preparation: the snapshot and uploads that precede the restarts.
// `preparationProbe` holds such an early probe until it hands the probe over to the engine.
//
// A `Site` is an SSH session to a member's host, with the member's paths and ports there.

import type { WriteProbe } from '../../apply/write-probe.js'
import type { ApplyContext, StageContext } from '../../apply/context.js'
import { sshDriver } from '../../apply/ssh-driver.js'
import { rollingRestartTask } from '../../apply/tasks.js'
import { sshTurnMarkers } from '../../apply/turn-markers.js'
import { logDetail } from '../../ci/port.js'
import { stayingAndLeavingMembers } from '../../cluster/desired.js'
import type { Member } from '../../cluster/member.js'
import type { Observed } from '../../cluster/observed.js'
import type { PhaseSpan } from '../../cluster/roll/phase.js'
import { type Engine, DEFAULT_RULES } from '../../engine/engine.js'
import type { RolloutListener, RolloutPolicy, RolloutTask, TurnMarkers } from '../../engine/driver.js'
import { RolloutFailure } from '../../engine/rollout-failure.js'
import { requestTimeoutMs } from '../../etcd/api/etcdctl.js'
import { atCurrentAddress } from '../../etcd/settings/settings.js'
import { errorSentence, type StateFacts } from '../../failure.js'
import { writeAuditEntry } from '../../host/service.js'
import type { Site } from '../../host/site.js'
import { openGateways } from '../../observe/gateway.js'
import { keepAliveClient } from '../../observe/metrics-client.js'
import type { PlannedUnit, ReadyPlan } from '../../plan/plan.js'
import { membersIn } from '../../plan/stage.js'
import { isActiveBeforeServing } from '../../plan/state/adopted.js'
import { extraTimeToStart } from '../../plan/state/database.js'
import { describePhase } from '../../report/phases.js'
import { turnLine } from '../../report/turn.js'
import { encryptStream } from '../../runner/files.js'
import { mustHurry } from '../../time/abort.js'
import { formatTimeOfDay } from '../../time/format.js'
import { clientTls } from '../certificates/client-tls.js'
import { SHUTDOWN_MS } from '../ending/cancel.js'
import { showLastStart } from '../ending/why-it-failed.js'
import { type Run, withDesired } from '../run.js'
import { hookStepOf, runRestoreHook, runTurnHook } from './hooks.js'
import { createFileProvider } from './file-provider.js'
import { preparationProbe, startRolloutProbe, type RolloutProbe } from './rollout-probe.js'

interface TurnGap {
  readonly name: string
  readonly ms: number
}

/**
 * Returns a listener that shows the engine's progress in the log and records it for the report. It logs one
 * line after each turn. `finish` ends the last turn, and returns the longest write gap of each turn.
 */
export const rolloutListener = (
  run: Run,
  writeProbe: WriteProbe | undefined,
  task: Pick<RolloutTask, 'kind' | 'members'>,
): { readonly listener: RolloutListener; readonly finish: () => readonly TurnGap[] } => {
  let activity = ''
  let currentMember = ''
  let spans: PhaseSpan[] = []
  let wasDown = false
  const turnGaps: TurnGap[] = []
  const endTurn = (member: string, gapMs: number | undefined): void => {
    if (gapMs !== undefined) turnGaps.push({ name: member, ms: gapMs })
    const line = turnLine({
      member,
      spans,
      // The epoch time at which `performance.now()`, the clock of the spans, was 0.
      clockZero: Date.now() - performance.now(),
      isRenewal: task.kind === 'renew',
      wasDown,
      leavingId: task.members.find(({ name }) => name === member)?.leavingId,
      sizes: run.progress.defragmented?.find((sizes) => sizes.member === member),
      gapMs,
    })
    if (line !== undefined) run.ci.info(line)
  }
  const switchTurn = (member: string): void => {
    if (member === currentMember) return
    const gapMs = writeProbe?.takeTurnGap()
    if (currentMember !== '') endTurn(currentMember, gapMs)
    currentMember = member
    spans = []
  }
  const listener: RolloutListener = {
    began: (member, phase) => {
      switchTurn(member)
      if (phase === 'restart')
        wasDown = run.progress.lastSeen?.find((seen) => seen.member === member)?.version === ''
      activity = describePhase({ member, phase })
      run.activity.clear()
      run.activity.set(activity)
    },
    waiting: (reason) => run.activity.set(reason === '' ? activity : `${activity}: ${reason}`),
    ended: (span) => {
      run.activity.clear()
      spans.push(span)
      const rounded = { ...span, from: Math.round(span.from), to: Math.round(span.to) }
      run.progress.phases = [...(run.progress.phases ?? []), rounded]
    },
    observed: ({ members }) => {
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
    checkSkipped: (text) => {
      run.ci.warning(text)
      run.progress.skippedChecks = [...(run.progress.skippedChecks ?? []), text]
    },
    decided: (what) => run.ci.info(`${what} at ${formatTimeOfDay(new Date())}`),
  }
  return {
    listener,
    finish: () => {
      switchTurn('')
      return turnGaps
    },
  }
}

/** Time between two observations of the cluster, in milliseconds. */
const POLL_MS = 100
/** The time after a cancel that the current member gets before it is rolled back. */
const CANCEL_GRACE_MS = SHUTDOWN_MS / 2
/** The part of the shutdown time that is reserved for writing the reports. */
const REPORT_MS = 1500
const CANCEL_DEADLINE_MS = SHUTDOWN_MS - REPORT_MS

export interface EngineHosts {
  readonly observed: Observed
  /** Files on the hosts that record unfinished turns, so that a later run can finish them. */
  readonly turnMarkers: TurnMarkers
  /** Sites whose sessions survive a cancel, because work in progress must be finished or rolled back. */
  readonly cleanupSites: readonly Site[]
  /** Members that this run has already rolled back because an earlier run left them unconfirmed. */
  readonly rolledBack?: readonly string[]
  /** PEM of the CA file of each member, as it was when the plan was made. */
  readonly memberCas: readonly string[]
  /** etcd's own request timeout, in milliseconds. */
  readonly requestMs: number
  /** Members at the old addresses where they respond until their restart. */
  readonly atOldAddresses?: readonly Member[]
  /** Members of the task that are down and are not queried. */
  readonly down?: readonly Member[] | undefined
  /** The write probe, if it was started earlier, for the snapshot and uploads that precede the restarts. */
  readonly runningProbe?: RolloutProbe | undefined
}

/** Runs an engine over SSH, with the user's member hooks, and records its progress. Throws RolloutFailure. */
export const runEngineOverSsh = async <T>(
  run: Run,
  {
    observed,
    turnMarkers,
    cleanupSites,
    rolledBack = [],
    memberCas,
    requestMs,
    atOldAddresses = [],
    down = [],
    runningProbe,
  }: EngineHosts,
  task: RolloutTask,
  engine: Engine<T>,
  rules = DEFAULT_RULES,
): Promise<T> => {
  const { desired } = run
  const memberSites = cleanupSites.filter(({ member }) => desired.members.some(({ name }) => name === member))
  const tls = await clientTls(run, memberCas, cleanupSites)
  // Connections to etcd's HTTP/JSON gateway, which stay open and so are faster than etcdctl.
  const gateways = openGateways(desired, memberSites, tls)
  const metricsClients = new Map(memberSites.map((site) => [site.member, keepAliveClient(site)]))
  const rolloutProbe =
    runningProbe ?? (await startRolloutProbe(run, task, { sites: memberSites, tls, atOldAddresses }))
  const writeProbe = rolloutProbe?.writeProbe
  const { listener, finish } = rolloutListener(run, writeProbe, task)
  // An open connection cannot verify a new certificate. The renewed member is therefore queried with etcdctl,
  // which connects for each call.
  let renewedMember = ''
  try {
    const driver = sshDriver({
      members: desired.members,
      down,
      atOldAddresses,
      requestMs,
      sites: memberSites,
      gatewayOf: (name) => (name === renewedMember ? undefined : gateways.readerFor(name)),
      metricsClientOf: (name) => metricsClients.get(name),
      run: { url: run.environment.runUrl, actor: run.environment.actor },
      turnMarkers,
      runHook: (when, member) =>
        runTurnHook(run, when, member, { observed, task, unfinished: turnMarkers.unfinished }),
      writeGap: () => writeProbe?.gapSincePreparation(),
      readExitReason: (site) => showLastStart(run, site),
      say: (line) => run.ci.info(line),
    })
    const swapFiles = (member: string): Promise<void> => {
      renewedMember = task.kind === 'renew' ? member : ''
      return driver.swapFiles(member)
    }
    const trackingDriver = { ...driver, swapFiles }
    return await engine(
      { ...task, rolledBack },
      rolloutPolicy(run, observed, task.kind),
      trackingDriver,
      run.signal,
      rules,
      listener,
    )
  } catch (error) {
    const isRestartOrRenewal = hookStepOf(task.kind) === 'roll'
    if (error instanceof RolloutFailure && isRestartOrRenewal) run.progress.roll = error.result
    throw error
  } finally {
    gateways.close()
    for (const client of metricsClients.values()) client.close()
    const turnGaps = finish()
    await rolloutProbe?.stop(turnGaps)
  }
}

export const rolloutPolicy = (
  { desired, signal }: Run,
  observed: Observed,
  kind?: RolloutTask['kind'],
): RolloutPolicy => ({
  timeoutMs: desired.health.timeoutMs,
  // A renewal starts no member, so its rollback timer stays short.
  extraStartMs: kind === 'renew' ? 0 : extraTimeToStart(desired.health, observed),
  activeBeforeServing: observed.hosts.filter(isActiveBeforeServing).map(({ member }) => member),
  soakMs: desired.roll.soakMs,
  maxWriteGapMs: desired.roll.maxWriteGapMs,
  pollMs: POLL_MS,
  // These are getters, because a CI runner's cancel has a deadline, whereas Ctrl-C at a terminal has none.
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

/** What all stages of one step share. */
export interface StepContext {
  readonly observed: Observed
  readonly sites: readonly Site[]
  /** Sites whose sessions survive a cancel. */
  readonly cleanupSites: readonly Site[]
  /** Members that this run rolled back because an earlier run left them unconfirmed. Stages append to it. */
  readonly rolledBack: string[]
  /** The state to report if this step fails before it changes anything, as one clause. */
  readonly unchangedState: StateFacts
}

/** Returns the systemd unit that the plan writes for a member. Throws Error if there is none. */
const plannedUnit = ({ units }: ReadyPlan, { name }: Member): PlannedUnit => {
  const unit = units.find(({ member }) => member === name)
  if (unit === undefined) throw new Error(`no unit was planned for ${name}`)
  return unit
}

/** Builds the basic context that every stage needs: its hosts, the log and the audit trail. */
export const createStageContext = (
  { ci, progress, environment, desired, activity, signal, startedAt, group }: Run,
  hosts: Pick<StageContext, 'observed' | 'hosts' | 'cleanupSites'>,
): StageContext => ({
  ...hosts,
  desired,
  activity,
  signal,
  startedAt,
  group,
  say: (line) => ci.info(line),
  detail: (line) => logDetail(ci, line),
  debug: (line) => ci.debug(line),
  notice: (text) => ci.notice(text),
  warn: (message) => ci.warning(message),
  audit: ({ member, site }, what) =>
    writeAuditEntry(site, { what, run: environment.runUrl, actor: environment.actor }).catch(
      (error: unknown) =>
        ci.info(`${member.name}: could not write the audit line to its journal: ${errorSentence(error)}`),
    ),
  markChanged: (stage) => {
    progress.changed = true
    progress.begunStages = [...(progress.begunStages ?? []), stage]
  },
})

/** Extends the basic context with the plan, the files for the hosts, the hooks and the engine. */
export const createApplyContext = (
  run: Run,
  plan: ReadyPlan,
  { observed, sites, cleanupSites, rolledBack, unchangedState }: StepContext,
): ApplyContext => {
  const { progress, desired } = run
  // The observed address is outdated for a member that this step has restarted or set up again.
  const atRequestedAddress = new Set<string>()
  const withCurrentAddress = (member: Member): Member => {
    const host = observed.hosts.find((candidate) => candidate.member === member.name)
    return host && !atRequestedAddress.has(member.name) ? atCurrentAddress(member, host) : member
  }
  const memberCas = observed.hosts.map(({ files }) => files.ca?.text ?? '')
  const requestMs = requestTimeoutMs(desired, observed.hosts)
  const turnMarkersFor = sshTurnMarkers({ desired, observed, sites: cleanupSites })
  const hosts = stayingAndLeavingMembers(desired).flatMap((member) => {
    const site = sites.find((candidate) => candidate.member === member.name)
    const host = observed.hosts.find((candidate) => candidate.member === member.name)
    const unit = (): PlannedUnit => plannedUnit(plan, member)
    if (!site || !host) return []
    const known = { member, site, machine: host.machine, unit }
    return {
      ...known,
      get currentMember() {
        return withCurrentAddress(member)
      },
    }
  })
  const stillAtOldAddresses = (members: readonly Member[]): readonly Member[] =>
    members.filter((member) => withCurrentAddress(member) !== member).map(withCurrentAddress)
  let comparedForSnapshot: readonly string[] = []
  const earlyProbe = preparationProbe(async () => {
    const { members } = desired
    const joining = membersIn(plan.stages, 'join')
    const serving = cleanupSites.filter(({ member }) => !joining.includes(member))
    const tls = await clientTls(run, memberCas, cleanupSites)
    const task = rollingRestartTask({ desired, observed, plan })
    const atOldAddresses = stillAtOldAddresses(members)
    return startRolloutProbe(run, task, { sites: serving, tls, atOldAddresses, isEarly: true })
  })
  return {
    ...createStageContext(run, { observed, hosts, cleanupSites }),
    preparationProbe: earlyProbe,
    hosts,
    plan,
    unchangedState,
    fileProvider: createFileProvider(run),
    restoreHook: (when, member) => runRestoreHook(run, when, member, observed),
    encrypt: (plain) => encryptStream(desired.snapshot.encryptTo, plain),
    // The last parameter selects the members whose health is `checked`, and those that are known to be
    // `down`.
    runEngine: (task, engine, rules, { checked: members, down } = { checked: desired.members }) => {
      const engineHosts = {
        observed,
        cleanupSites,
        rolledBack,
        memberCas,
        requestMs,
        down,
        atOldAddresses: stillAtOldAddresses(members),
        runningProbe: earlyProbe.handOver(),
        turnMarkers: turnMarkersFor({ task, members: [...members, ...(down ?? [])] }),
      }
      const narrowedRun = withDesired(run, { ...desired, members })
      const fullTask = { ...task, comparedForSnapshot }
      // This engine may restart members, so a later one compares all keys again.
      comparedForSnapshot = []
      return runEngineOverSsh(narrowedRun, engineHosts, fullTask, engine, rules)
    },
    record: {
      snapshot: (taken) => {
        progress.snapshot = taken
        comparedForSnapshot = [taken.member, ...taken.comparedWith]
      },
      rollout: (result) => {
        progress.roll = result
        for (const name of result.rolled) atRequestedAddress.add(name)
      },
      joining: (members) => members.forEach((name) => atRequestedAddress.add(name)),
      downtime: (ms) => void (progress.downtimeMs = ms),
      rolledBack: (members) => void rolledBack.push(...members),
    },
  }
}
