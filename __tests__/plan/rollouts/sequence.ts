/** Makes one move after another in a paused rollout, follows all advice, and collects violations. */
import { adviceOf } from './advice.js'
import {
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
  hasFlag,
  hasQuorum,
  hostAt,
  memberHosts,
  withClusterVersionUpdated,
  withHost,
} from './cluster.js'
import { describeInputs, nameOf, type RunInputs } from './inputs.js'
import { eventsIn, type Move, runsIn } from './moves.js'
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
  const before =
    layout === 'own'
      ? (await runOperation(blankCluster(rollout), bootstrapInputs(rollout))).after
      : adoptedCluster(rollout)
  const { after, end, messages } = await runOperation(
    before,
    nightlyInputs(change, firstHosts(size), stopAfter),
  )
  if (end !== 'passed') throw new Error(`the first stage did not pass: ${JSON.stringify(messages)}`)
  return { rollout, moves: [], cluster: after, crashes: {} }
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

const violation = (rule: Rule, { rollout, moves }: State, detail = ''): Violation => ({
  rule,
  rollout,
  moves,
  detail,
})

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
  return { state, run, violations }
}

const afterEvent = (
  { rollout, cluster, crashes }: State,
  { event, host }: Exclude<Move, { run: unknown }>,
) => ({
  cluster: withClusterVersionUpdated(withHost(cluster, EVENTS[event](hostAt(cluster, host), nameOf(host)))),
  crashes: crashesAfterEvent(rollout.change, crashes, event, hostAt(cluster, host)),
})

const describeRun = ({ actions, end, messages }: RunRecord): string =>
  [
    ...new Set(actions.map(({ stage, host }) => `${stage} ${host}`)),
    end,
    ...new Set(messages.flatMap(({ kind, text }) => (kind === 'warning' ? [] : `${kind}: ${text}`))),
  ].join(', ')

/** A deploy without a limit asks for the change on all members, or on none. */
const goalOf = ({ rollout: { change } }: State, inputs: RunInputs): Goal | undefined => {
  if (inputs['operation'] !== 'deploy' || inputs['stop-after']) return undefined
  const { 'etcd-args': args = '' } = inputs
  if (change.setting && args.includes(change.setting)) return 'forward'
  if (change.setting) return args === (change.previous ?? '') ? 'back' : undefined
  return inputs['version'] === change.new ? 'forward' : inputs['version'] === change.old ? 'back' : undefined
}

/** Advice may lead to further advice, but a user gives up at some point. */
const MAX_ADVISED_RUNS = 6

/** The runs that a user still intends to make, and what for. */
interface Intent {
  readonly pending: readonly RunInputs[]
  readonly goal: Goal | undefined
  /** The advice that is being followed; empty for the first run. */
  readonly advice: string
  readonly runs: number
}

/** Makes a move, and follows each advice of a run to its end. */
export const tryMove = async (before: State, move: Move): Promise<Outcome> => {
  const outcome = await makeMove(before, move)
  if (!('run' in move)) return outcome
  const intent = { pending: [], goal: goalOf(before, move.run), advice: '', runs: 0 }
  return { ...outcome, violations: [...outcome.violations, ...(await continueRollout(outcome, intent))] }
}

const pursue = async (state: State, { pending: [run, ...pending], ...intent }: Intent) => {
  const outcome = await makeMove(state, { run: run! })
  return [
    ...outcome.violations,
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
  if (run.end === 'passed' && pending.length > 0) return pursue(state, intent)
  if (run.end === 'passed' && intent.runs > 0)
    return goal && !hasReached(change, goal, state.cluster) ? failed('advice-fails') : []
  if (intent.runs >= MAX_ADVISED_RUNS) return failed('advice-fails')
  // A user who follows advice stays with its purpose.
  const offered = adviceOf(change, run).filter(
    (advice) => intent.runs === 0 || (advice.goal ?? goal) === goal || goal === undefined,
  )
  if (run.end === 'refused' && offered.length === 0)
    return goal && hasQuorum(state.cluster) && pending.length === 0 ? failed('advice-missing') : []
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
    }
    violations.push(...(await pursue(prepared, next)))
  }
  return violations
}
