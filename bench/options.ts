import { FLEET_CASES, type FleetCase } from './fleet.js'
import { type Case, CASES, type Change, CHANGES, type UpgradeCase } from './result.js'
import { UPGRADES, VERSION } from './versions.js'

/** The options of a benchmark run. */
export interface BenchOptions {
  /** The cluster sizes, in ascending order. */
  readonly members: readonly number[]
  readonly cases: readonly Case[]
  readonly changes: readonly Change[]
  readonly restore: boolean
  readonly latency: boolean
  readonly fleet: readonly FleetCase[]
  /** The simulated round-trip times in milliseconds, each measured with three members. Empty for no delay. */
  readonly rtts: readonly number[]
  /** The upgrades with clients. */
  readonly upgrades: readonly UpgradeCase[]
  /** The database sizes for `diagnose`, in ascending order. */
  readonly diagnoseMb: readonly number[]
  /** The database sizes for `backup`, `restore` and `restore-keys`. */
  readonly largeDataMb: readonly number[]
  /** The database sizes with which every operation is timed once. */
  readonly operationsMb: readonly number[]
  /** A regular expression for the titles of those operations. */
  readonly operationTitles: string
  /** The database sizes for the data comparison, in ascending order. */
  readonly comparisonMb: readonly number[]
  readonly comparisonVersions: readonly string[]
  /** A regular expression for the titles of its cases. */
  readonly comparisonCases: string
  readonly rounds: number
  /** The rounds of an upgrade or of `diagnose` with a gigabyte or more, each of which takes minutes. */
  readonly largeRounds: number
  /** Whether the last release and the bare tools also run with other sizes than three members, and with delays. */
  readonly comparesAll: boolean
  /** The baseline bundle: a directory, a git revision or `none`. Defaults to the last release. */
  readonly against: string | undefined
  /** Whether to write the results to docs/. */
  readonly write: boolean
  /** Reuses the parts that the previous run finished. */
  readonly resume: boolean
}

type Environment = Readonly<Record<string, string | undefined>>

const FLAGS = ['--long', '--write', '--resume']

/** Reads the flags, and the BENCH_* variables that override them. Throws on an invalid flag or number. */
export const readOptions = (args: readonly string[], env: Environment): BenchOptions => {
  const unknown = args.filter((arg) => !FLAGS.includes(arg))
  if (unknown.length > 0)
    throw new Error(`usage: script/bench [${FLAGS.join('] [')}]; not ${unknown.join(' ')}`)
  const long = args.includes('--long')
  if (args.includes('--write') && !long) throw new Error('--write needs --long: the page shows all of it')
  const numbers = (name: string, fallback: string): readonly number[] =>
    (env[name] ?? fallback)
      .split(/[\s,]+/)
      .filter((word) => word !== '')
      .map((word) => {
        if (!/^\d+$/.test(word)) throw new Error(`${name}: "${word}" is no number`)
        return Number(word)
      })
  const [rounds = 0] = numbers('BENCH_ROUNDS', '5')
  const isAsked = (name: string): boolean => (env['BENCH_CASES'] ?? name).includes(name)
  const kinds = (env['BENCH_UPGRADES'] ?? (long ? 'patch minor' : 'patch')).match(/[^\s,]+/g) ?? []
  const upgrades = kinds.flatMap((kind) => {
    if (kind !== 'patch' && kind !== 'minor')
      throw new Error(`BENCH_UPGRADES: "${kind}" is neither patch nor minor`)
    const sizes = numbers('BENCH_CLIENTS_MB', long ? '0 1200' : '0')
    return sizes.map((databaseMb): UpgradeCase => ({ ...(kind === 'minor' && { minor: true }), databaseMb }))
  })
  return {
    cases: (Object.keys(CASES) as Case[]).filter(isAsked),
    changes: (Object.keys(CHANGES) as Change[]).filter(isAsked),
    restore: isAsked('restore'),
    latency: isAsked('latency'),
    fleet: (Object.keys(FLEET_CASES) as FleetCase[]).filter(isAsked),
    members: [...numbers('BENCH_MEMBERS', long ? '1 3 5' : '3')].sort((a, b) => a - b),
    rtts: numbers('BENCH_RTT_MS', long ? '0 100' : ''),
    upgrades: isAsked('clients') ? upgrades : [],
    diagnoseMb: isAsked('diagnose')
      ? numbers('BENCH_DIAGNOSE_MB', long ? '200 2000' : '200').toSorted((a, b) => a - b)
      : [],
    largeDataMb: isAsked('large-data') ? numbers('BENCH_DATA_MB', long ? '120 1200' : '120') : [],
    operationsMb: env['BENCH_CASES']?.includes('operations') ? numbers('BENCH_DATA_MB', '120 1200') : [],
    operationTitles: env['BENCH_OPERATIONS'] ?? '',
    comparisonMb:
      isAsked('comparison') && (long || env['BENCH_CASES'] !== undefined)
        ? numbers('BENCH_COMPARISON_MB', long ? '10 120 1000' : '10 120').toSorted((a, b) => a - b)
        : [],
    comparisonVersions:
      env['BENCH_COMPARISON_VERSIONS']?.match(/[^\s,]+/g) ?? (long ? UPGRADES.minor : [VERSION]),
    comparisonCases: env['BENCH_COMPARISON_CASES'] ?? '',
    rounds,
    largeRounds: numbers('BENCH_ROUNDS', '1')[0] ?? 0,
    comparesAll: !long,
    against: env['BENCH_AGAINST'] || undefined,
    write: args.includes('--write'),
    resume: args.includes('--resume'),
  }
}

export const roundsFor = ({ rounds, largeRounds }: BenchOptions, databaseMb: number): number =>
  databaseMb < 1000 ? rounds : largeRounds
