import { finishTurnsStage, hasTurnsToFinish, withHooks } from './turns.js'
import { minorOf } from '../../src/cluster/version.js'
import type { RolloutPolicy, RolloutResult, RolloutTask, ClusterDriver } from '../../src/engine/driver.js'
import { resolveUnconfirmedEngine, rollingRestartEngine } from '../../src/engine/rolling-restart.js'
import { RolloutFailure } from '../../src/engine/rollout-failure.js'
import { Cluster } from './cluster.js'
import type { Build } from './host.js'
import { convergesAtOnce, type Ended, checkRun } from './invariants.js'
import { repairDisks } from './incarnations.js'
import { CLUSTER_ID } from './observe.js'
import { buildOf, isUndisturbed, QUIET, randomFrom, type RunOfScenario, type Scenario } from './scenario.js'
import { Stage } from './stages.js'
import { type SimulatedRun, startRun } from './simulated-run.js'

export type Engine = (
  task: RolloutTask,
  policy: RolloutPolicy,
  driver: ClusterDriver,
  signal: AbortSignal,
) => Promise<RolloutResult>

export interface Simulated {
  readonly violations: readonly string[]
  /** A log for debugging, with one line for each call and each run. */
  readonly story: readonly string[]
  /** How each run ended: `rolled`, `stopped`, `cancelled`, `died`. */
  readonly endings: readonly string[]
}

const TIMEOUT_MS = 20_000
/** The number of fault-free runs within which the cluster must reach the desired state. */
export const RUNS_TO_CONVERGE = 3

/** Simulates the runs with faults, then repairs the cluster and expects fault-free runs to converge. */
export const simulate = async (
  scenario: Scenario,
  engine: Engine = rollingRestartEngine,
): Promise<Simulated> => {
  const random = randomFrom(scenario.seed)
  const old = buildOf(scenario, 'good', 'old', scenario.from)
  const staged = scenario.behaviours.map((kind, index) =>
    buildOf(scenario, kind, `new-${index}`, scenario.to),
  )
  const cluster = new Cluster(old, staged, random, scenario.guarded)
  if (scenario.checksSoak) cluster.turns.soakMs = scenario.soakMs
  cluster.advance(8_000)
  const leader = cluster.hosts[scenario.leader % cluster.hosts.length]!
  cluster.moveLeader(leader)
  cluster.advance(2_000)

  const story: string[] = []
  const endings: string[] = []
  const play = async (stage: Stage, run: RunOfScenario): Promise<Ended | undefined> => {
    const task = taskOf(cluster, scenario, stage, run.hooks)
    if (!task) return undefined
    // Like a deploy: resolve unconfirmed changes first, then observe, plan and stage again.
    const ended = await playRun(cluster, task, run, random, async ({ driver, signal }) => {
      const policy = withHooks(policyOf(scenario.soakMs, cluster.hosts.length), run.hooks)
      const left = task.members.some(({ unconfirmed }) => unconfirmed)
      const undone = left ? await resolveUnconfirmedEngine(task, policy, driver, signal) : []
      const now = left ? taskOf(cluster, scenario, stage, run.hooks) : task
      if (!now) return { rolled: [], reverted: undefined, untouched: [] }
      await finishTurnsStage(now, policy, driver, signal)
      for (const host of cluster.hosts) host.prepared = true
      return engine({ ...now, rolledBack: undone }, policy, driver, signal)
    })
    endings.push(ended.kind)
    story.push(...storyOf(ended))
    cluster.violations.push(...checkRun(cluster, ended, isUndisturbed(scenario), run.events.length > 0))
    cluster.violations.push(...convergesAtOnce(scenario, run, ended))
    return ended
  }

  for (const stopAfter of [...(scenario.stages ?? []), undefined]) {
    const stage = new Stage(cluster, scenario, stopAfter)
    for (const run of scenario.runs) {
      await play(stage, run)
      cluster.advance(run.delayMs)
      cluster.violations.push(...stage.violations(false))
    }
    putRight(cluster, buildOf(scenario, 'good', 'mended', scenario.to))
    for (let run = 0; run < RUNS_TO_CONVERGE; run++) await play(stage, QUIET)
    if (taskOf(cluster, scenario, stage, false))
      cluster.violations.push('resumability: the runs did not converge')
    await play(stage, { ...QUIET, hooks: true })
    cluster.violations.push(...cluster.turns.violationsAtEnd(), ...stage.violations(true))
  }
  return { violations: [...new Set(cluster.violations)], story, endings }
}

/** Simulates one deploy until it ends or its runner dies. `task` comes from its first plan. */
export const playRun = async (
  cluster: Cluster,
  task: RolloutTask,
  run: RunOfScenario,
  random: () => number,
  deploy: (run: SimulatedRun) => Promise<RolloutResult>,
): Promise<Ended> => {
  const started = startRun(cluster, run, random)
  const { died, done } = started
  const before = cluster.hosts.map(({ stops, files }) => ({ stops, files }))
  const leader = cluster.leader?.name
  const slow = run.faults.filter(({ kind }) => kind === 'slow').length
  const common = { task, before, leader, done, slow }
  try {
    const result = await Promise.race([deploy(started), died])
    if (result === 'died') return { ...common, kind: 'died', sentence: '' }
    return { ...common, kind: 'rolled', result, sentence: result.rolled.join(', ') }
  } catch (error) {
    if (!(error instanceof RolloutFailure)) throw error
    const kind = error.cancelled ? 'cancelled' : 'stopped'
    return { ...common, kind, result: error.result, sentence: error.message }
  }
}

export const storyOf = ({ done, kind, sentence }: Ended): string[] => [
  ...done.filter(({ name }) => name !== 'observe').map(({ at, name, member }) => `${at} ${name} ${member}`),
  `${kind}: ${sentence}`,
]

export const policyOf = (soakMs: number, size: number): RolloutPolicy => ({
  timeoutMs: TIMEOUT_MS,
  extraStartMs: 0,
  soakMs,
  pollMs: 500,
  cancelGraceMs: 3_000,
  maxWriteGapMs: undefined,
  allowDowntime: size < 3,
})

/** Returns the task that a plan would produce, or undefined if the cluster is in the desired state. */
const taskOf = (
  cluster: Cluster,
  { to }: Scenario,
  stage: Stage,
  hooks: boolean,
): RolloutTask | undefined => {
  stage.holdBack()
  const members = cluster.hosts.map((host) => ({
    unconfirmed: host.timerAt !== undefined,
    name: host.name,
    isVoter: true,
    version: stage.held.has(host) ? host.staged.version : to,
    needsChange: host.files !== host.staged || host.process?.build !== host.staged,
  }))
  const left = cluster.hosts.filter((_, index) => members[index]!.needsChange)
  const isSettled = cluster.hosts.every(({ timerAt }) => timerAt === undefined)
  if (left.length === 0 && isSettled && !hasTurnsToFinish(cluster.turns, hooks)) return undefined
  const minorUpgrade =
    stage.held.size === 0 && left.some(({ files }) => minorOf(files.version) !== minorOf(to))
  return { members, clusterId: CLUSTER_ID, minorUpgrade }
}

/**
 * Models a manual repair: fix the build and the disks, start members, remove unknown members, and let the
 * rollback timers fire.
 */
export const putRight = (cluster: Cluster, good: Build): void => {
  cluster.strangers = 0
  cluster.advance(100_000)
  repairDisks(cluster.hosts, cluster.now)
  for (const host of cluster.hosts) {
    if (host.staged.behaviour !== 'good' || host.staged.pair === 'refused') host.staged = good
    if (!host.process && host.againAt === undefined) cluster.start(host)
  }
  cluster.advance(20_000)
}
