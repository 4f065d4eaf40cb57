import * as fc from 'fast-check'
import type { RolloutPolicy, RolloutResult, RolloutTask } from '../../src/engine/driver.js'
import { RENEW_RULES, createRenewalEngine } from '../../src/engine/renew.js'
import { resolveUnconfirmedEngine } from '../../src/engine/rolling-restart.js'
import { Cluster } from './cluster.js'
import type { Build, Host } from './host.js'
import { checkRenewal } from './invariants.js'
import { CLUSTER_ID } from './observe.js'
import { type Event, type Fault, FAULTS, QUIET, randomFrom, type RunOfScenario } from './scenario.js'
import { playRun, policyOf, putRight, type Simulated, storyOf } from './simulate.js'
import type { SimulatedRun } from './simulated-run.js'

/** The state of a member's key and certificate before the first run. */
type OldPair =
  | 'due'
  /** Peers reject the certificate, but the member still serves on its open connections. */
  | 'expired'
  /** Peers reject the certificate and the member has restarted, so it waits for them. */
  | 'waits'
  /** Key and certificate do not match, and the member exits at each start. */
  | 'exits'

export interface Renewal {
  readonly seed: number
  readonly members: readonly { readonly old: OldPair; readonly next: 'accepted' | 'refused' }[]
  readonly leader: number
  readonly startMs: number
  readonly soakMs: number
  readonly runs: readonly RunOfScenario[]
}

// A renewal takes seconds where a roll takes a minute, so faults and events come earlier and closer together.
const fault: fc.Arbitrary<Fault> = fc.record({
  call: fc.integer({ min: 1, max: 30 }),
  kind: fc.constantFrom(...FAULTS, 'suspended', 'suspended'),
})

const event: fc.Arbitrary<Event> = fc.record({
  atMs: fc.oneof(fc.nat(300), fc.nat(8_000)),
  kind: fc.constantFrom(
    'kill',
    'kill',
    'stop',
    'stop',
    'move-leader',
    'add-member',
    'cut',
    'reboot',
    'reboot-all',
  ),
  host: fc.nat(4),
})

const run: fc.Arbitrary<RunOfScenario> = fc.record({
  faults: fc.array(fault, { maxLength: 3 }),
  events: fc.oneof(fc.constant([]), fc.array(event, { minLength: 1, maxLength: 3 })),
  hooks: fc.constant(false),
  delayMs: fc.oneof(fc.nat(10_000), fc.nat(100_000)),
})

const membersWith = (old: fc.Arbitrary<OldPair>): fc.Arbitrary<Renewal['members']> => {
  const next = fc.nat(9).map((tenth) => (tenth === 5 ? 'refused' : 'accepted'))
  return fc
    .constantFrom(1, 3, 3, 3, 5)
    .chain((size) => fc.array(fc.record({ old, next }), { minLength: size, maxLength: size }))
}

/**
 * Random renewals: 1, 3 or 5 healthy or isolated members, rejected certificates, and faults in up to two
 * runs.
 */
export const renewals: fc.Arbitrary<Renewal> = fc.record({
  seed: fc.nat(),
  members: fc.oneof(
    { weight: 2, arbitrary: membersWith(fc.constant('due')) },
    { weight: 1, arbitrary: membersWith(fc.constantFrom('due', 'due', 'expired', 'waits', 'exits')) },
  ),
  leader: fc.nat(4),
  startMs: fc.constantFrom(200, 1_000, 4_000),
  soakMs: fc.constantFrom(0, 1_000, 3_000),
  runs: fc.array(run, { minLength: 1, maxLength: 2 }),
})

/** The two engines that a deploy calls. A test may break either. */
export interface Engines {
  readonly settle: (task: RolloutTask, policy: RolloutPolicy, run: SimulatedRun) => Promise<readonly string[]>
  readonly renew: (task: RolloutTask, policy: RolloutPolicy, run: SimulatedRun) => Promise<RolloutResult>
}

export const ENGINES: Engines = {
  settle: (task, policy, { driver, signal }) => resolveUnconfirmedEngine(task, policy, driver, signal),
  renew: (task, policy, { driver, prove, signal }) =>
    createRenewalEngine(prove)(task, policy, driver, signal, RENEW_RULES),
}

/**
 * Simulates the runs with faults, then repairs the cluster. One more run must renew all remaining members.
 */
export const simulateRenewal = async (renewal: Renewal, engines = ENGINES): Promise<Simulated> => {
  const { members, runs } = renewal
  const random = randomFrom(renewal.seed)
  const cluster = clusterOf(renewal, random)
  const { violations } = cluster
  const policy = policyOf(renewal.soakMs, members.length)
  const [story, endings]: [string[], string[]] = [[], []]
  const play = async (run: RunOfScenario, mustComplete: boolean): Promise<void> => {
    const ended = await playRun(cluster, taskOf(cluster), run, random, (started) =>
      deploy(cluster, policy, started, engines),
    )
    endings.push(ended.kind)
    story.push(...storyOf(ended))
    violations.push(...checkRenewal(cluster, ended, run))
    if (mustComplete && ended.kind !== 'rolled')
      violations.push(`resumability: a run that nothing disturbed ended as ${ended.kind}: ${ended.sentence}`)
  }

  const isLeftAlone = runs.every(({ events }) => events.length === 0)
  const canSucceed = isLeftAlone && members.every(({ next }) => next === 'accepted')
  for (const run of runs) {
    await play(run, canSucceed && run.faults.length === 0)
    cluster.advance(run.delayMs)
  }
  if (canSucceed) await play(QUIET, true)
  putRight(cluster, buildWith(renewal, 'mended', 'accepted'))
  await play(QUIET, true)
  cluster.hosts.forEach((host, index) => {
    if (!cluster.isHealthy(host)) violations.push(`convergence: ${host.name} is not healthy in the end`)
    if (isLeftAlone && members[index]!.old !== 'exits' && host.stops > 0)
      violations.push(`${host.name} was restarted, though nothing had ended its process`)
  })
  return { violations: [...new Set(violations)], story, endings }
}

const buildWith = ({ startMs }: Renewal, id: string, pair: 'accepted' | 'refused'): Build => ({
  id,
  version: '3.5.30',
  behaviour: 'good',
  startMs,
  crashAfterMs: 0,
  pair,
})

/** Creates a healthy cluster, then gives its members the certificates of the scenario. */
const clusterOf = (renewal: Renewal, random: () => number): Cluster => {
  const staged = renewal.members.map(({ next }) => buildWith(renewal, 'new', next))
  const cluster = new Cluster(buildWith(renewal, 'old', 'accepted'), staged, random)
  cluster.advance(8_000)
  cluster.moveLeader(cluster.hosts[renewal.leader % staged.length]!)
  cluster.hosts.forEach((host, index) => {
    const { old } = renewal.members[index]!
    if (old === 'due') return
    host.files = { ...host.files, pair: 'refused', behaviour: old === 'exits' ? 'no-start' : 'good' }
    if (old !== 'expired') cluster.restart(host, 'other')
  })
  cluster.advance(6_000)
  return cluster
}

/**
 * Models a deploy, which plans again before each step: resolve unconfirmed changes, bring back isolated
 * members, then renew the others.
 */
const deploy = async (
  cluster: Cluster,
  policy: RolloutPolicy,
  run: SimulatedRun,
  { settle, renew }: Engines,
): Promise<RolloutResult> => {
  const first = taskOf(cluster)
  const members = first.members.map((member, index) => ({
    ...member,
    // This step gets the task of a roll, which starts members that are down if the others have a quorum.
    needsChange: first.clusterId !== '' && cluster.hosts[index]!.activeState !== 'active',
  }))
  const isLeft = members.some(({ unconfirmed }) => unconfirmed)
  const rolledBack = isLeft ? await settle({ ...first, members }, policy, run) : []
  const rolled: string[] = []
  for (let step = 0; step < 2; step++) {
    const task = taskOf(cluster)
    if (!task.members.some(({ needsChange }) => needsChange)) break
    for (const host of cluster.hosts) host.prepared = true
    rolled.push(...(await renew({ ...task, rolledBack }, policy, run)).rolled)
  }
  return { rolled, reverted: undefined, untouched: [] }
}

const isCutOff = ({ files }: Host): boolean => files.pair === 'refused'

/**
 * Returns the task that a plan would produce. While members are isolated, it covers only them and needs no
 * quorum.
 */
const taskOf = ({ hosts, leader }: Cluster): RolloutTask => {
  const repairs = hosts.some(isCutOff)
  const isLeft = hosts.some(({ timerAt }) => timerAt !== undefined)
  return {
    members: hosts.map((host) => ({
      name: host.name,
      isVoter: true,
      version: '',
      needsChange: repairs ? isCutOff(host) : host.files !== host.staged,
      isCertRejected: isCutOff(host),
      unconfirmed: host.timerAt !== undefined,
    })),
    kind: 'renew',
    clusterId: (repairs || isLeft) && !leader ? '' : CLUSTER_ID,
    minorUpgrade: false,
  }
}
