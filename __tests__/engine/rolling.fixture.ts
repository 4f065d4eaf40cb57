import { DEFAULT_RULES } from '../../src/engine/engine.js'
import type { RolloutListener, RolloutPolicy, RolloutTask, ClusterDriver } from '../../src/engine/driver.js'
import { rollingRestartEngine } from '../../src/engine/rolling-restart.js'
import { RolloutFailure, rolloutFailure } from '../../src/engine/rollout-failure.js'
import { createState } from '../../src/engine/state.js'
import { mentioning } from '../plan/findings.js'
import { Cluster } from '../simulation/cluster.js'
import type { Behaviour, Build } from '../simulation/host.js'
import { CLUSTER_ID } from '../simulation/observe.js'
import { QUIET } from '../simulation/scenario.js'
import { startRun } from '../simulation/simulated-run.js'

export const POLICY: RolloutPolicy = {
  timeoutMs: 20_000,
  extraStartMs: 0,
  soakMs: 1_000,
  maxWriteGapMs: undefined,
  pollMs: 500,
  cancelGraceMs: 3_000,
  allowDowntime: false,
}

const buildOf = (id: string, version: string, behaviour: Behaviour): Build => ({
  id,
  version,
  behaviour,
  startMs: 400,
  crashAfterMs: 1_000,
})

/** A healthy 3.5.16 cluster led by etcd-1, with a new build staged on each host, and one run against it. */
export const setUp = (behaviours: readonly Behaviour[], version = '3.5.30', hooks = true) => {
  const staged = behaviours.map((behaviour) => buildOf('new', version, behaviour))
  const cluster = new Cluster(buildOf('old', '3.5.16', 'good'), staged, () => 0.5)
  cluster.advance(8_000)
  cluster.moveLeader(cluster.hosts[0]!)
  cluster.advance(2_000)
  for (const host of cluster.hosts) host.prepared = true
  const run = startRun(cluster, { ...QUIET, hooks }, () => 0.5)
  const task: RolloutTask = {
    members: cluster.hosts.map(({ name }) => ({ name, isVoter: true, version, needsChange: true })),
    clusterId: CLUSTER_ID,
    minorUpgrade: version.startsWith('3.6'),
  }
  const go = (
    driver: Partial<ClusterDriver> = {},
    policy: Partial<RolloutPolicy> = {},
    signal = run.signal,
    listener: RolloutListener = {},
  ) =>
    rollingRestartEngine(
      task,
      { ...POLICY, ...policy },
      { ...run.driver, ...driver },
      signal,
      DEFAULT_RULES,
      listener,
    )
  /** Runs the roll and cancels it right after this driver call. */
  const goUntil = (name: 'startRollbackTimer' | 'restart', policy: Partial<RolloutPolicy> = {}) => {
    const controller = new AbortController()
    const call = async (member: string, seconds: number): Promise<number> => {
      const pid = await run.driver[name](member, seconds)
      controller.abort()
      return pid ?? 0
    }
    return failureOf(go({ [name]: call }, policy, controller.signal))
  }
  const calls = () =>
    run.done.filter(({ name }) => name !== 'observe').map(({ name, member }) => `${name} ${member}`.trim())
  return { cluster, run, task, go, goUntil, calls }
}

export const failureOf = async (rolling: Promise<unknown>): Promise<RolloutFailure> => {
  const error = await rolling.then(
    () => undefined,
    (reason: unknown) => reason,
  )
  if (!(error instanceof RolloutFailure)) throw new Error(`expected a RolloutFailure, got ${String(error)}`)
  return error
}

/** Returns the default advice of a failure. rollout-failure.test.ts checks its wording. */
export const defaultAdvice = (cancelled = false): string | undefined => {
  const { task, run } = setUp(['good'])
  const work = createState(task, POLICY, run.driver, run.signal, DEFAULT_RULES, {})
  return rolloutFailure(work, { what: '', cancelled }).facts.next
}

/** Matches the reason for a missing link to that member. check-links.test.ts checks its wording. */
export const missingLink = (to: string): unknown => mentioning('connection', to, '"dial"')

/** Returns an `observe` in which the link from one member to another is down in that direction only. */
export const withoutLink = (driver: ClusterDriver, from: string, to: string) => async () => {
  const view = await driver.observe()
  const members = view.members.map((member) =>
    member.name === from
      ? { ...member, connectedPeerIds: (member.connectedPeerIds ?? []).filter((id) => id !== to) }
      : member,
  )
  return { ...view, members }
}
