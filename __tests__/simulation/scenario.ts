import * as fc from 'fast-check'
import type { Behaviour, Build } from './host.js'

/** A fault injected at one driver call of a run. */
export interface Fault {
  /** The number of the call, starting at 1 and including sleeps. */
  readonly call: number
  /** `suspended`: the runner pauses until every rollback timer has fired. */
  readonly kind: (typeof FAULTS)[number] | 'suspended'
}

export const FAULTS = ['lost-before', 'lost-after', 'slow', 'die-before', 'die-after', 'cancel'] as const

/** An external action or host failure at some time during a run. */
export interface Event {
  readonly atMs: number
  readonly kind: (typeof EVENTS)[number]
  readonly host: number
}

const EVENTS = [
  ...(['kill', 'stop', 'move-leader', 'add-member', 'cut'] as const),
  /** The host's disk is replaced with an empty one. */
  'lose-disk',
  'reboot',
  'reboot-all',
  /**
   * A quorum of hosts, starting with this one, gets empty disks, and all hosts are powered off. The others
   * may stay off for a while.
   */
  'exchange',
] as const

export interface RunOfScenario {
  readonly faults: readonly Fault[]
  readonly events: readonly Event[]
  /** Whether hooks run, and take time, before and after each member. */
  readonly hooks: boolean
  /** The delay until the next run. */
  readonly delayMs: number
}

export type StopAfter = number | 'all-but-one'

export interface Scenario {
  readonly seed: number
  readonly from: string
  readonly to: string
  /** How the new build behaves on each host. The length is the cluster size. */
  readonly behaviours: readonly Behaviour[]
  readonly leader: number
  readonly startMs: number
  readonly crashAfterMs: number
  readonly soakMs: number
  readonly runs: readonly RunOfScenario[]
  /** Whether units refuse to start etcd if its WAL is missing. */
  readonly guarded: boolean
  /** Set to verify that no soak is cut short. Slow calls would make the engine's clock differ too much. */
  readonly checksSoak?: boolean
  /** The limits of the stages before the last, each below the number of members. `runs` repeat in every stage. */
  readonly stages?: readonly StopAfter[]
}

export const QUIET: RunOfScenario = { faults: [], events: [], hooks: false, delayMs: 0 }

const behaviour = fc.oneof(
  { weight: 8, arbitrary: fc.constant<Behaviour>('good') },
  {
    weight: 2,
    arbitrary: fc.constantFrom<Behaviour>(
      ...(['no-start', 'crashes', 'lags', 'deaf', 'amnesia', 'other-version'] as const),
    ),
  },
)

/** A single member without its WAL has lost all data, which no engine can prevent. */
const behaviourAlone = behaviour.filter((kind) => kind !== 'amnesia')

const fault: fc.Arbitrary<Fault> = fc.record({
  call: fc.integer({ min: 1, max: 120 }),
  kind: fc.constantFrom(...FAULTS),
})

const event: fc.Arbitrary<Event> = fc.record({
  atMs: fc.integer({ min: 0, max: 40_000 }),
  kind: fc.constantFrom(...EVENTS),
  host: fc.nat(4),
})

const run: fc.Arbitrary<RunOfScenario> = fc.record({
  faults: fc.oneof(
    { weight: 1, arbitrary: fc.constant([]) },
    { weight: 3, arbitrary: fc.array(fault, { minLength: 1, maxLength: 3 }) },
  ),
  events: fc.oneof(
    { weight: 3, arbitrary: fc.constant([]) },
    { weight: 1, arbitrary: fc.array(event, { minLength: 1, maxLength: 2 }) },
  ),
  hooks: fc.boolean(),
  delayMs: fc.integer({ min: 0, max: 100_000 }),
})

/**
 * Random rolls: patch, flags only or minor; 1, 3 or 5 members; good and bad builds; faults and external
 * events in up to two runs.
 */
export const scenarios: fc.Arbitrary<Scenario> = fc.record({
  seed: fc.nat(),
  from: fc.constant('3.5.30'),
  to: fc.constantFrom('3.5.30', '3.5.33', '3.6.14', '3.6.14'),
  behaviours: fc
    .constantFrom(1, 3, 3, 3, 5)
    .chain((size) => fc.array(size === 1 ? behaviourAlone : behaviour, { minLength: size, maxLength: size })),
  leader: fc.nat(4),
  startMs: fc.constantFrom(200, 1_000, 4_000),
  crashAfterMs: fc.constantFrom(200, 2_000, 8_000),
  soakMs: fc.constantFrom(0, 1_000, 3_000),
  runs: fc.array(run, { minLength: 1, maxLength: 2 }),
  guarded: fc.constant(true),
})

/** The same with three or five members, in two or three stages. */
export const stagedScenarios: fc.Arbitrary<Scenario> = fc
  .tuple(
    scenarios.filter(({ behaviours }) => behaviours.length > 1),
    fc.constantFrom<readonly StopAfter[]>([1], [2], ['all-but-one'], [1, 'all-but-one']),
  )
  .map(([scenario, stages]) => ({ ...scenario, stages }))

/**
 * Scenarios with units that lack the WAL guard, as other tools write them, in which a quorum loses its disks
 * when the first run begins. No engine can hold the invariants here: systemd alone bootstraps an empty
 * cluster.
 */
export const unguarded: fc.Arbitrary<Scenario> = fc.tuple(scenarios, fc.nat(4)).map(([scenario, host]) => {
  const exchange: Event = { kind: 'exchange', atMs: 0, host }
  const [first = QUIET, ...others] = scenario.runs
  return { ...scenario, guarded: false, runs: [{ ...first, events: [exchange] }, ...others, QUIET] }
})

/** Returns whether the scenario has no bad builds, faults or external events. */
export const isUndisturbed = ({ behaviours, runs }: Scenario): boolean =>
  behaviours.every((each) => each === 'good') &&
  runs.every(({ faults, events }) => faults.length === 0 && events.length === 0)

export const buildOf = (scenario: Scenario, kind: Behaviour, id: string, version: string): Build => ({
  id,
  version: kind === 'other-version' ? '3.5.31' : version,
  behaviour: kind,
  startMs: scenario.startMs,
  crashAfterMs: scenario.crashAfterMs,
})

/** mulberry32: the same numbers for the same seed. */
export const randomFrom = (seed: number) => {
  let state = seed >>> 0
  return (): number => {
    state = (state + 0x6d2b79f5) >>> 0
    let mixed = Math.imul(state ^ (state >>> 15), state | 1)
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61)
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 4294967296
  }
}
