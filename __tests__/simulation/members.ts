import * as fc from 'fast-check'
import { faultTolerance } from '../../src/cluster/member.js'
import { Failure } from '../../src/failure.js'
import { Cluster } from './cluster.js'
import type { Build, Host } from './host.js'
import { loseDisk } from './machine.js'
import { planAndApply, GOOD, type Hands } from './members-stages.js'
import { isSaved, saveSnapshots, worksOf } from './raft.js'
import { QUIET, randomFrom, type RunOfScenario } from './scenario.js'
import { startRun } from './simulated-run.js'

const HOSTS = 7
const VERSION = '3.6.14'
/** The number of fault-free runs within which the cluster must reach the desired state. */
const RUNS_TO_CONVERGE = 4

/** Longer than a run waits for a member that has little to copy. */
const STALL_MS = 100_000

/** The initial members, the desired members, the empty disks, and the faults. */
export interface MembersScenario {
  readonly seed: number
  readonly from: readonly boolean[]
  readonly to: readonly boolean[]
  /** Members whose disks are empty at the start, limited so that the others keep a quorum. */
  readonly wiped: readonly number[]
  /** Hosts without a member that initially receive almost no replication. */
  readonly stalled: readonly number[]
  /**
   * Whether every member has saved a raft snapshot since the last membership change. If not, a member's
   * second restart brings back an outdated member list.
   */
  readonly saved: boolean
  /** Members that use an outdated member list at the start, limited so that the others keep a quorum. */
  readonly old: readonly number[]
  readonly runs: readonly RunOfScenario[]
}

const seats = fc
  .array(fc.boolean(), { minLength: HOSTS, maxLength: HOSTS })
  .filter((of) => of.some((seat) => seat))

const fault = fc.record({
  call: fc.integer({ min: 1, max: 80 }),
  kind: fc.constantFrom(
    ...(['lost-before', 'lost-after', 'slow', 'die-before', 'die-after', 'cancel'] as const),
  ),
})

/** Events from which the cluster recovers by itself. */
const event = fc.record({
  atMs: fc.oneof(fc.nat(2_000), fc.nat(30_000)),
  kind: fc.constantFrom(...(['kill', 'move-leader', 'reboot'] as const)),
  host: fc.nat(HOSTS - 1),
})

const run: fc.Arbitrary<RunOfScenario> = fc.record({
  faults: fc.array(fault, { maxLength: 3 }),
  events: fc.oneof(
    { weight: 3, arbitrary: fc.constant([]) },
    { weight: 1, arbitrary: fc.array(event, { maxLength: 2 }) },
  ),
  hooks: fc.boolean(),
  delayMs: fc.oneof(fc.nat(2_000), fc.nat(60_000)),
})

export const memberScenarios: fc.Arbitrary<MembersScenario> = fc.record({
  seed: fc.nat(),
  from: seats,
  to: seats,
  wiped: fc.uniqueArray(fc.nat(HOSTS - 1), { maxLength: 2 }),
  stalled: fc.uniqueArray(fc.nat(HOSTS - 1), { maxLength: 1 }),
  runs: fc.array(run, { maxLength: 2 }),
  saved: fc.boolean(),
  old: fc.oneof(fc.constant([]), fc.uniqueArray(fc.nat(HOSTS - 1), { maxLength: 2 })),
})

/** Simulates the runs with faults, then fault-free runs that must reach the desired membership. */
export const simulateMembers = async (
  scenario: MembersScenario,
  hands: Partial<Hands> = {},
): Promise<{ readonly violations: readonly string[]; readonly story: readonly string[] }> => {
  const random = randomFrom(scenario.seed)
  const cluster = begin(scenario, random)
  const isWanted = (host: Host): boolean => scenario.to[cluster.hosts.indexOf(host)] === true
  const kept = cluster.hosts
    .filter((host) => isWanted(host) && host.seat === 'voter' && host.life !== undefined)
    .map((host) => ({ host, id: host.memberId }))
  const mended = new Set<Host>()
  const story: string[] = []
  const wrong: string[] = []
  const quiet = Array.from({ length: RUNS_TO_CONVERGE }, () => QUIET)
  for (const each of [...scenario.runs, ...quiet, { ...QUIET, hooks: true }]) {
    const isWhole = cluster.hosts.every(
      (host) => (host.seat === 'out' && host.stalledUntil <= cluster.now) || cluster.isHealthy(host),
    )
    for (const host of cluster.hosts) if (worksOf(cluster, host) === 'no') mended.add(host)
    const ended = await play(cluster, isWanted, each, random, { ...GOOD, ...hands })
    story.push(ended)
    if (isWhole && each === QUIET && !ended.startsWith('done'))
      wrong.push(`nothing was wrong, and a run failed: ${ended}`)
    if (ended.startsWith('done') && each.events.length === 0)
      wrong.push(...notAsAsked(cluster, isWanted, 'convergence'), ...withOldMembers(cluster))
    cluster.advance(each.delayMs)
  }
  const others = kept.filter(({ host, id }) => host.memberId !== id && !mended.has(host))
  return {
    violations: [
      ...new Set([
        ...cluster.violations,
        ...wrong,
        ...cluster.turns.violationsAtEnd(),
        ...notAsAsked(cluster, isWanted, 'resumability'),
        ...others.map(
          ({ host: { name } }) => `stable identity: ${name} kept its data, and has another member id`,
        ),
      ]),
    ],
    story,
  }
}

const begin = ({ from, wiped, stalled, saved, old }: MembersScenario, random: () => number): Cluster => {
  const build: Build = { id: 'it', version: VERSION, behaviour: 'good', startMs: 500, crashAfterMs: 0 }
  const staged = from.map(() => build)
  const cluster = new Cluster(build, staged, random, false)
  cluster.hosts.forEach((host, index) => {
    if (from[index]) return
    cluster.seat(host, 'out')
    host.life = undefined
    host.againAt = undefined
  })
  cluster.advance(20_000)
  for (const at of stalled) if (!from[at]) cluster.hosts[at]!.stalledUntil = cluster.now + STALL_MS
  const voters = cluster.hosts.filter(({ seat }) => seat === 'voter')
  const most = faultTolerance(voters.length)
  for (const host of voters.filter((_, index) => old.includes(index)).slice(0, most)) {
    // The first start saves the snapshot that the second start loads.
    for (let start = 0; start < 2; start++) {
      cluster.restart(host, 'other')
      cluster.advance(10_000)
    }
  }
  if (saved) saveSnapshots(cluster)
  for (const host of voters.filter((_, index) => wiped.includes(index)).slice(0, most)) {
    loseDisk(cluster, host)
    host.againAt = undefined
  }
  return cluster
}

/** Checks that exactly the desired members exist, all as healthy voters, and that no other host has data. */
const notAsAsked = (
  cluster: Cluster,
  isWanted: (host: Host) => boolean,
  invariant: string,
): readonly string[] =>
  cluster.hosts.flatMap((host) => {
    const { name, seat, life } = host
    if (isWanted(host)) {
      return seat === 'voter' && cluster.isHealthy(host)
        ? []
        : [`${invariant}: ${name} is ${seat} in the end`]
    }
    return seat === 'out' && life === undefined
      ? []
      : [`${invariant}: ${name} is ${seat}, with data, in the end`]
  })

/**
 * Consistent membership: after a successful run, each member uses the current member list, and keeps it
 * through any number of restarts.
 */
const withOldMembers = (cluster: Cluster): readonly string[] =>
  cluster.hosts.flatMap((host) => {
    if (host.seat === 'out' || isSaved(cluster, host)) return []
    const when = worksOf(cluster, host) === 'no' ? 'works with old members' : 'comes back with old members'
    return [`consistent membership: ${host.name} ${when}`]
  })

/** Simulates one run, and returns how it ended. */
const play = async (
  cluster: Cluster,
  isWanted: (host: Host) => boolean,
  run: RunOfScenario,
  random: () => number,
  hands: Hands,
): Promise<string> => {
  const { driver, signal, died, done } = startRun(cluster, run, random)
  const work = planAndApply({ cluster, isWanted, driver, signal, version: VERSION, hooks: run.hooks }, hands)
  try {
    const ended = await Promise.race([work, died])
    const acts = done
      .map(({ name, member }) => `${name} ${member}`)
      .filter((line) => !line.startsWith('observe'))
    return `${ended}: ${acts.join(', ')}`
  } catch (error) {
    if (!(error instanceof Failure)) throw error
    return error.message
  }
}
