/** Makes one move after another in a paused rollout, follows all advice, and collects violations. */
import { adviceOf } from './advice.js'
import {
  checkAcceptance,
  checkEvidence,
  checkRun,
  type Crashes,
  crashesAfterEvent,
  crashesAfterRun,
  type Goal,
  hasReached,
  type Rule,
} from './checker.js'
import {
  type Cluster,
  EVENTS,
  hasData,
  hasFlag,
  hasQuorum,
  hostAt,
  memberHosts,
  withClusterVersionUpdated,
  withFailedStarts,
  withHost,
} from './cluster.js'
import { FOREIGN_EVENTS, isForeignEvent } from './foreign-events.js'
import { describeInputs, nameOf, type RunInputs } from './inputs.js'
import { eventsIn, foreignEventsIn, type Move, runsIn, usualRunsIn } from './moves.js'
import { hostKey } from './observe.js'
import type { RunRecord } from './record.js'
import {
  adoptedCluster,
  blankCluster,
  bootstrapInputs,
  firstHosts,
  nightlyInputs,
  type Rollout,
} from './rollouts.js'
import { crashEvidence, runOperation } from './run.js'

export interface State {
  readonly rollout: Rollout
  readonly moves: readonly Move[]
  readonly cluster: Cluster
  /** The cluster before the rollout. */
  readonly earlier: Cluster
  readonly crashes: Crashes
  /** Set if all members had the setting during a run, even if that run then took it from some. */
  readonly wasSettingCompleted?: true
}

export interface Violation {
  readonly rule: Rule
  readonly rollout: Rollout
  /** They include the advised runs. */
  readonly moves: readonly Move[]
  readonly detail: string
}

export interface Outcome {
  readonly state: State
  /** Undefined after an event. */
  readonly run: RunRecord | undefined
  readonly violations: readonly Violation[]
}

export const pausedState = async (rollout: Rollout): Promise<State> => {
  const { layout, change, size, stopAfter } = rollout
  const earlier =
    layout === 'own'
      ? (await runOperation(blankCluster(rollout), bootstrapInputs(rollout))).after
      : adoptedCluster(rollout)
  const withoutV2Api = { ...bootstrapInputs(rollout), 'etcd-args': '--enable-v2=false' }
  const before = rollout.hasV2Api ? (await runOperation(earlier, withoutV2Api)).after : earlier
  const { after, end, messages } = await runOperation(
    before,
    nightlyInputs(change, firstHosts(size), stopAfter),
  )
  if (end !== 'passed') throw new Error(`the first stage did not pass: ${JSON.stringify(messages)}`)
  return { rollout, moves: [], cluster: after, earlier, crashes: {} }
}

/** A stage with the previous value of a setting begins another rollout, in the opposite direction. */
const hasEnded = ({ rollout: { change }, cluster, wasSettingCompleted }: State): boolean =>
  wasSettingCompleted === true ||
  hasReached(change, 'forward', cluster) ||
  hasReached(change, 'back', cluster) ||
  memberHosts(cluster).some((host) => change.previous !== undefined && hasFlag(host, change.previous))

export const movesIn = (state: State): readonly Move[] => {
  const { change, stopAfter } = state.rollout
  return hasEnded(state)
    ? []
    : [...eventsIn(state.cluster, change), ...runsIn(state.cluster, change, stopAfter)]
}

/** Returns the moves of a search in which other tools interfere: two events, and a run after each. */
export const foreignMovesIn = ({ rollout, moves, cluster, earlier }: State) => {
  const { change, stopAfter } = rollout
  const events = moves.flatMap((move) => ('event' in move ? move.event : []))
  if (events.length < moves.length) return []
  return [
    ...(events.length < 2 ? foreignEventsIn(cluster, earlier, rollout) : []),
    ...(events.some(isForeignEvent) ? usualRunsIn(cluster, change, stopAfter) : []),
  ]
}

const violation = (rule: Rule, { rollout, moves }: State, detail = ''): Violation => ({
  rule,
  rollout,
  moves,
  detail,
})

/** Once every member has had the change, giving it to one again is a repair. */
const RULES_OF_A_PAUSE: readonly Rule[] = ['unrequested-upgrade', 'crash-passed', 'crash-denied']

/** Makes a move and checks it, but does not follow its advice. */
export const makeMove = async (before: State, move: Move): Promise<Outcome> => {
  const { change, stopAfter } = before.rollout
  const run = 'run' in move ? await runOperation(before.cluster, move.run) : undefined
  const state = {
    ...before,
    moves: [...before.moves, move],
    ...('run' in move
      ? { cluster: run!.after, crashes: crashesAfterRun(change, before.crashes, run!) }
      : afterEvent(before, move)),
    ...(change.setting &&
      run?.actions.some(({ after }) => hasReached(change, 'forward', after)) && {
        wasSettingCompleted: true as const,
      }),
  }
  const { cluster, crashes } = state
  const evidence =
    Object.keys(crashes).length > 0 && !hasEnded(state)
      ? await crashEvidence(cluster, nightlyInputs(change, cluster.members, stopAfter))
      : new Map<number, string>()
  const violations = [
    ...(run
      ? checkRun(change, before.crashes, run).map((rule) => violation(rule, state, describeRun(run)))
      : []),
    ...checkEvidence(crashes, evidence).map((rule) => violation(rule, state, JSON.stringify([...evidence]))),
  ]
  const applies = ({ rule }: Violation): boolean => stopAfter !== '' || !RULES_OF_A_PAUSE.includes(rule)
  return { state, run, violations: violations.filter(applies) }
}

const afterEvent = (
  { rollout: { change }, cluster, earlier, crashes }: State,
  { event, host }: Exclude<Move, { run: unknown }>,
) => {
  const before = hostAt(cluster, host)
  const after = isForeignEvent(event)
    ? FOREIGN_EVENTS[event](before, { earlier: hostAt(earlier, host), release: change.new })
    : EVENTS[event](before, nameOf(host))
  return {
    cluster: withClusterVersionUpdated(withFailedStarts(withHost(cluster, after))),
    crashes: crashesAfterEvent(change, crashes, event, [before, after]),
  }
}

const describeRun = ({ actions, end, messages }: RunRecord): string =>
  [
    ...new Set(actions.map(({ stage, host }) => `${stage} ${host}`)),
    end,
    ...new Set(messages.flatMap(({ kind, text }) => (kind === 'warning' ? [] : `${kind}: ${text}`))),
  ].join(', ')

/** A deploy without a limit asks for the change on all members, or on none. */
const goalOf = ({ rollout: { change }, cluster }: State, inputs: RunInputs): Goal | undefined => {
  if (inputs['operation'] !== 'deploy' || inputs['stop-after']) return undefined
  const { 'etcd-args': args = '' } = inputs
  if (change.setting && args.includes(change.setting)) return 'forward'
  if (change.setting) return args === (change.previous ?? '') ? 'back' : undefined
  // Only a restore returns to 3.4.
  if (inputs['version']?.startsWith('3.4.') && cluster.minor !== '3.4') return undefined
  return inputs['version'] === change.new ? 'forward' : inputs['version'] === change.old ? 'back' : undefined
}

/** Advice may lead to further advice, but a user gives up at some point. */
const MAX_ADVISED_RUNS = 6

/** The runs that a user still intends to make, and what for. */
interface Intent {
  readonly pending: readonly RunInputs[]
  readonly goal: Goal | undefined
  /** The advice that is being followed; empty for a run of the user's own. */
  readonly advice: string
  readonly runs: number
  /** The refusals so far, each with the state in which it happened. */
  readonly refusals: readonly string[]
}

/** Makes a move, and follows each advice of a run to its end. */
export const tryMove = async (before: State, move: Move): Promise<Outcome> => {
  const outcome = await makeMove(before, move)
  if (!('run' in move)) return outcome
  const intent = { pending: [], goal: goalOf(before, move.run), advice: '', runs: 0, refusals: [] }
  return { ...outcome, violations: [...outcome.violations, ...(await continueRollout(outcome, intent))] }
}

const pursue = async (state: State, { pending: [run, ...pending], ...intent }: Intent) => {
  const outcome = await makeMove(state, { run: run! })
  const accepts = run!['operation'] === 'restart' && intent.advice.includes('accept the crash')
  return [
    ...outcome.violations,
    ...(accepts ? checkAcceptance(state.crashes, outcome.run!) : []).map((rule) =>
      violation(rule, outcome.state, describeRun(outcome.run!)),
    ),
    ...(await continueRollout(outcome, { ...intent, pending, runs: intent.runs + 1 })),
  ]
}

const continueRollout = async (outcome: Outcome, intent: Intent): Promise<readonly Violation[]> => {
  const { state } = outcome
  const run = outcome.run!
  const { change } = state.rollout
  const { goal, pending } = intent
  const failed = (rule: Rule): readonly Violation[] => [
    violation(rule, state, `${describeRun(run)}${intent.advice && `; after the advice: ${intent.advice}`}`),
  ]
  if (run.end === 'passed' && pending.length > 0) return pursue(state, { ...intent, advice: '' })
  if (run.end === 'passed' && intent.runs > 0)
    return goal && !hasReached(change, goal, state.cluster) ? failed('advice-fails') : []
  const refusal = JSON.stringify([
    describeInputs(run.inputs),
    state.cluster.hosts.map(hostKey),
    state.crashes,
  ])
  if (run.end === 'refused' && intent.refusals.includes(refusal)) return failed('advice-circular')
  if (intent.runs >= MAX_ADVISED_RUNS) return failed('advice-fails')
  // A user who follows advice stays with its purpose.
  const offered = adviceOf(change, run).filter(
    (advice) => intent.runs === 0 || (advice.goal ?? goal) === goal || goal === undefined,
  )
  const canServe = hasQuorum(state.cluster) || memberHosts(state.cluster).every(hasData)
  if (run.end === 'refused' && offered.length === 0)
    return goal && canServe && pending.length === 0 ? failed('advice-missing') : []
  const violations: Violation[] = []
  for (const advice of offered) {
    const isSameRun = describeInputs(advice.inputs) === describeInputs(run.inputs)
    if (isSameRun && run.actions.length === 0 && !advice.reinstall) return failed('advice-fails')
    const prepared = advice.reinstall
      ? (await makeMove(state, { event: 'lose host', host: advice.reinstall })).state
      : state
    // A user who decides to go back does not repeat the stage that was refused.
    const remaining = advice.goal === 'back' && goal !== 'back' ? [] : pending
    const next = {
      pending: [advice.inputs, ...(advice.isFirst ? [run.inputs] : []), ...remaining],
      goal: advice.goal ?? (advice.isFirst || pending.length > 0 ? goal : goalOf(state, advice.inputs)),
      advice: advice.text,
      runs: intent.runs,
      refusals: run.end === 'refused' ? [...intent.refusals, refusal] : intent.refusals,
    }
    violations.push(...(await pursue(prepared, next)))
  }
  return violations
}
