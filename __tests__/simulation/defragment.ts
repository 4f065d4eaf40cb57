import { defragmentEngine, DEFRAGMENT_RULES } from '../../src/engine/defragment.js'
import type { RolloutPolicy, RolloutResult, RolloutTask, ClusterDriver } from '../../src/engine/driver.js'
import { RolloutFailure } from '../../src/engine/rollout-failure.js'
import { Cluster } from './cluster.js'
import type { Host } from './host.js'
import { repairDisks } from './incarnations.js'
import { CLUSTER_ID } from './observe.js'
import { buildOf, QUIET, randomFrom, type RunOfScenario, type Scenario } from './scenario.js'
import { type Engine, policyOf, RUNS_TO_CONVERGE, type Simulated } from './simulate.js'
import { finishTurnsStage, hasTurnsToFinish, withHooks } from './turns.js'
import { startRun } from './simulated-run.js'

const withRules: Engine = (task, policy, driver, signal) =>
  defragmentEngine(task, policy, driver, signal, DEFRAGMENT_RULES)

/**
 * Simulates a defragmentation and ignores the scenario's builds. First come the runs with faults; then the
 * cluster is repaired, and fault-free runs must converge.
 */
export const simulateDefragment = async (
  scenario: Scenario,
  engine: Engine = withRules,
  isDone = ({ defragmented }: Host): boolean => defragmented,
): Promise<Simulated> => {
  const random = randomFrom(scenario.seed)
  const build = buildOf(scenario, 'good', 'same', scenario.from)
  const cluster = new Cluster(
    build,
    scenario.behaviours.map(() => build),
    random,
  )
  if (scenario.checksSoak) cluster.turns.soakMs = scenario.soakMs
  cluster.advance(8_000)
  cluster.moveLeader(cluster.hosts[scenario.leader % cluster.hosts.length]!)
  cluster.advance(2_000)
  const [story, endings]: [string[], string[]] = [[], []]

  const play = async (run: RunOfScenario): Promise<void> => {
    const task = taskOf(cluster, isDone, run.hooks)
    if (!task) return
    const { driver, signal, died, done } = startRun(cluster, run, random)
    const ended = await Promise.race([
      endOf(
        engine,
        task,
        withHooks(policyOf(scenario.soakMs, cluster.hosts.length), run.hooks),
        driver,
        signal,
      ),
      died,
    ])
    endings.push(typeof ended === 'string' ? ended : ended.kind)
    story.push(
      ...done
        .map(({ at, name, member }) => `${at} ${name} ${member}`)
        .filter((line) => !line.includes('observe')),
      typeof ended === 'string' ? ended : `${ended.kind}: ${ended.sentence}`,
    )
    const quiet = run.events.length === 0 && typeof ended !== 'string'
    if (!quiet) return
    const unhealthy = cluster.hosts.filter((host) => !cluster.isHealthy(host))
    if (ended.kind === 'done' && unhealthy.length > 0)
      cluster.violations.push(
        `convergence: ${unhealthy.map(({ name }) => name).join(', ')} not healthy after success`,
      )
    if (run === QUIET && ended.kind !== 'done')
      cluster.violations.push(`resumability: a quiet run ended as ${ended.kind}: ${ended.sentence}`)
  }

  for (const run of scenario.runs) {
    await play(run)
    cluster.advance(run.delayMs)
  }
  cluster.strangers = 0
  cluster.advance(100_000)
  repairDisks(cluster.hosts, cluster.now)
  for (const host of cluster.hosts) if (!host.process && host.againAt === undefined) cluster.start(host)
  cluster.advance(20_000)
  for (let run = 0; run < RUNS_TO_CONVERGE; run++) await play(QUIET)
  if (taskOf(cluster, isDone, false)) cluster.violations.push('resumability: the runs did not converge')
  await play({ ...QUIET, hooks: true })
  cluster.violations.push(...cluster.turns.violationsAtEnd())
  return { violations: [...new Set(cluster.violations)], story, endings }
}

const endOf = async (
  engine: Engine,
  task: RolloutTask,
  policy: RolloutPolicy,
  driver: ClusterDriver,
  signal: AbortSignal,
): Promise<{ readonly kind: 'done' | 'stopped' | 'cancelled'; readonly sentence: string }> => {
  try {
    await finishTurnsStage(task, policy, driver, signal)
    const { rolled }: RolloutResult = await engine(task, policy, driver, signal)
    return { kind: 'done', sentence: rolled.join(', ') }
  } catch (error) {
    if (!(error instanceof RolloutFailure)) throw error
    return { kind: error.cancelled ? 'cancelled' : 'stopped', sentence: error.message }
  }
}

/** Returns the task that a plan would produce, or undefined if every member is done. */
const taskOf = (
  { hosts, turns }: Cluster,
  isDone: (host: Host) => boolean,
  hooks: boolean,
): RolloutTask | undefined =>
  hosts.every(isDone) && !hasTurnsToFinish(turns, hooks)
    ? undefined
    : {
        members: hosts.map((host) => ({
          name: host.name,
          isVoter: true,
          version: '',
          needsChange: !isDone(host),
        })),
        kind: 'defragment',
        clusterId: CLUSTER_ID,
        minorUpgrade: false,
      }
