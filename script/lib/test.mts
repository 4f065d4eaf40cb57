/** Implements script/test, whose header documents the arguments. */
import './uncaught-errors.js'
import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import type { Results } from '../../__tests__/results-reporter.js'
import { whyNoHosts } from '../../lab/lab.js'
import { shardDirectory, MERMAID_SHARDS, SERIAL_SHARDS, type Shard, SHARDS, shardsFor } from './shards.js'
import { NOTHING, type Part, summaryOf } from './summary.js'

const USAGE = `usage: script/test [--unit [FILE...] | --full [SHARD...] | --changed [REV] | --long [SHARD...]] [--strict] [--list] [--record]
The shards are ${SHARDS.join(', ')}.`
const SECONDS_FILE = '__tests__/seconds.json'
/** The order of files that take less than this does not matter. */
const LEAST_RECORDED_SECONDS = 10

const parts: Part[] = [{ name: 'npm packages', seconds: Number(process.env['PACKAGES_SECONDS']), ok: true }]

/** Creates a directory for a command, which may write its `Results` into RESULTS_FILE. */
const prepare = () => {
  const dir = mkdtempSync(join(tmpdir(), 'etcd-deploy-test-'))
  const file = join(dir, 'results.json')
  /** Returns the results if there are any, and removes the directory. */
  const collect = (): Results | undefined => {
    const text = existsSync(file) ? readFileSync(file, 'utf8') : undefined
    rmSync(dir, { recursive: true })
    return text === undefined ? undefined : { ...NOTHING, ...(JSON.parse(text) as Partial<Results>) }
  }
  return { dir, env: { ...process.env, RESULTS_FILE: file }, collect }
}

const secondsSince = (began: number): number => (performance.now() - began) / 1000

const execute = (
  name: string,
  [program, ...words]: readonly string[],
  counted?: (ok: boolean) => Results,
): Part => {
  console.log(`\n== ${name}`)
  const { env, collect } = prepare()
  const began = performance.now()
  const ok = spawnSync(program!, words, { stdio: 'inherit', env }).status === 0
  return { name, seconds: secondsSince(began), ok, results: collect() ?? counted?.(ok) }
}

/**
 * Starts a command at the lowest priority, so that it uses the CPU time that the other parts leave idle.
 * Returns a function that waits for it, prints its output, and adds it to the summary with the time waited.
 */
const startInBackground = (name: string, command: readonly string[]): (() => Promise<boolean>) => {
  const { dir, env, collect } = prepare()
  const log = join(dir, 'log')
  const output = openSync(log, 'w')
  const ended = once(spawn('nice', ['-n19', ...command], { stdio: ['ignore', output, output], env }), 'exit')
  return async () => {
    console.log(`\n== ${name}`)
    const began = performance.now()
    const ok = (await ended)[0] === 0
    console.log(readFileSync(log, 'utf8').trimEnd())
    parts.push({ name, seconds: secondsSince(began), ok, results: collect() })
    return ok
  }
}

/** Runs a command, adds it to the summary, and returns whether it succeeded. */
const run = (...args: Parameters<typeof execute>): boolean => {
  const part = execute(...args)
  parts.push(part)
  return part.ok
}

/** Runs a command that counts as one test, unless it reports its own results. */
const check = (name: string, ...command: readonly string[]): boolean =>
  run(name, command, (ok) => ({ ...NOTHING, passed: Number(ok) }))

const VITEST = [
  'node_modules/.bin/vitest',
  'run',
  '--reporter=default',
  '--reporter=./__tests__/results-reporter.ts',
]

const IS_ROOT = process.getuid?.() === 0

/** What this machine allows the tests to do. */
interface Machine {
  readonly hasRoot: boolean
  /** Why hosts cannot boot; undefined if they can. */
  readonly obstacle: string | undefined
}

const inspectMachine = (): Machine => {
  const obstacle = whyNoHosts()
  if (obstacle !== undefined) console.log(`Hosts cannot boot on this machine: ${obstacle}.`)
  // The lab's check has already asked for the password.
  const hasRoot = IS_ROOT || obstacle === undefined || spawnSync('sudo', ['-nE', 'true']).status === 0
  return { hasRoot, obstacle }
}

const setUp = ({ hasRoot, obstacle }: Machine, ...mode: readonly string[]): boolean => {
  if (obstacle === undefined) return run('setting up the lab', ['script/setup', ...mode])
  // Unit tests use a few of the lab's packages, such as ssh-keygen. Those may be present even if this fails.
  if (hasRoot) spawnSync('lab/lab', ['packages'], { stdio: 'inherit' })
  return true
}

/** Runs a part that needs hosts. If they cannot boot, the whole part counts as one skipped test. */
const withHosts = ({ obstacle }: Machine, name: string, ...command: readonly string[]): void => {
  if (obstacle === undefined) return void check(name, ...command)
  const skipReason = `All tests on hosts were skipped. Hosts cannot boot on this machine: ${obstacle}.`
  parts.push({ name, seconds: 0, ok: true, results: { ...NOTHING, skipped: 1 }, skipReason })
}

const asCurrentUser = (name: string, command: readonly string[]): void => {
  const part = execute(name, command)
  const lacksRoot = !IS_ROOT && (part.results?.skipped ?? 0) > 0
  const skipReason = 'Tests that need root were skipped. To include them, run script/test with sudo access.'
  parts.push(lacksRoot ? { ...part, skipReason } : part)
}

/** Runs projects that need no hosts. Only the files that call getuid go through sudo. */
const withoutHosts = ({ hasRoot }: Machine, name: string, ...projects: readonly string[]): void => {
  const command = [...VITEST, ...projects.map((project) => `--project=${project}`)]
  if (IS_ROOT || !hasRoot) return asCurrentUser(name, command)
  const files = (which: string): readonly string[] =>
    linesOf('grep', '-r', which, '--include=*.test.ts', '--exclude-dir=e2e', 'getuid', '__tests__')
  run(name, [...command, ...files('--files-without-match')])
  run(`${name}, as root`, ['script/as-root', ...command, ...files('--files-with-matches')])
}

/** The unit tests regenerate src/host/sh.json, so the check for stale files must not run beside them. */
const FIRST_CHECKS = ['generated', 'types']

/** Returns false if lint or the set-up failed. */
const defaultTier = async (machine: Machine): Promise<boolean> => {
  if (!run('lint', ['script/lint', ...FIRST_CHECKS]) || !setUp(machine)) return false
  const finishLint = startInBackground('lint, beside the tests', ['script/lint', '--except', ...FIRST_CHECKS])
  withoutHosts(machine, 'unit', 'unit')
  withHosts(machine, 'smoke', 'script/as-root', ...VITEST, '--project=smoke')
  return finishLint()
}

const runShards = (machine: Machine, shards: readonly Shard[]): void => {
  const canRunAny = machine.obstacle === undefined || shards.includes('slow')
  if (canRunAny && !setUp(machine, 'full')) return
  if (canRunAny && shards.some((shard) => MERMAID_SHARDS.includes(shard)))
    run('installing mermaid', ['script/setup', 'mermaid'])
  if (machine.obstacle === undefined && shards.includes('gitlab'))
    run('installing gitlab-ci-local', ['script/setup', 'gitlab'])
  for (const shard of shards) {
    if (shard === 'slow') withoutHosts(machine, shard, 'slow', 'bash')
    else {
      const options = ['--project=e2e', ...(SERIAL_SHARDS.includes(shard) ? ['--no-file-parallelism'] : [])]
      withHosts(machine, shard, 'script/as-root', ...VITEST, ...options, shardDirectory(shard))
    }
  }
}

const everything = async (machine: Machine): Promise<void> => {
  if (!(await defaultTier(machine))) return
  runShards(machine, SHARDS)
  for (const kind of ['roll', 'members', 'restore', 'tls', 'users'])
    withHosts(machine, `kill points: ${kind}`, 'script/kill-points', kind)
  check('simulation', 'script/simulate', '100000')
}

/** Returns the lines that a program prints. Throws if it fails. */
const linesOf = (program: string, ...words: readonly string[]): readonly string[] =>
  execFileSync(program, words, { encoding: 'utf8', stdio: 'pipe' }).split('\n').filter(Boolean)

/** Returns the files that differ from where this branch left `revision`, and the new ones. */
const changedSince = (revision?: string): readonly string[] => {
  const hasOrigin = spawnSync('git', ['rev-parse', '--verify', 'origin/main']).status === 0
  const since = revision ?? (hasOrigin ? 'origin/main' : 'HEAD')
  return [
    ...linesOf('git', 'diff', '--name-only', '--no-renames', '--merge-base', since, '--'),
    ...linesOf('git', 'ls-files', '--others', '--exclude-standard'),
  ]
}

/** Reads the command line. Throws if it is none of those in the usage. */
const readArguments = () => {
  const flag = { type: 'boolean' } as const
  const options = {
    unit: flag,
    full: flag,
    changed: flag,
    long: flag,
    strict: flag,
    list: flag,
    record: flag,
  }
  const { values, positionals: words } = parseArgs({ options, allowPositionals: true })
  const modes = (['unit', 'full', 'changed', 'long'] as const).filter((mode) => values[mode])
  const [mode] = modes
  if (modes.length > 1) throw new Error(`--${modes.join(' and --')} exclude each other`)
  const most = mode === undefined ? 0 : mode === 'changed' ? 1 : Infinity
  if (words.length > most) throw new Error(`unexpected argument: ${words[most]}`)
  if (mode === 'unit') return { ...values, mode, words, shards: [] }
  if (mode === 'changed') return { ...values, mode, words, shards: shardsFor(changedSince(words[0])) }
  const unknown = words.find((word) => !SHARDS.some((shard) => shard === word))
  if (unknown !== undefined) throw new Error(`unknown shard: ${unknown}`)
  return {
    ...values,
    mode,
    words,
    shards: SHARDS.filter((shard) => words.length === 0 || words.includes(shard)),
  }
}

const recordSeconds = (): void => {
  const measured = parts.flatMap(({ results }) => Object.entries(results?.seconds ?? {}))
  const recorded = JSON.parse(readFileSync(SECONDS_FILE, 'utf8')) as Results['seconds']
  const kept = Object.entries({ ...recorded, ...Object.fromEntries(measured) })
    .filter(([file, seconds]) => seconds >= LEAST_RECORDED_SECONDS && existsSync(file))
    .sort(([a], [b]) => (a < b ? -1 : 1))
  writeFileSync(SECONDS_FILE, `${JSON.stringify(Object.fromEntries(kept), undefined, 2)}\n`)
}

const main = async (): Promise<number> => {
  let request: ReturnType<typeof readArguments>
  try {
    request = readArguments()
  } catch (error) {
    console.error(`${(error as Error).message.trim()}\n${USAGE}`)
    return 2
  }
  const { mode, words, shards, strict, list, record } = request
  if (list) {
    console.log(JSON.stringify(shards))
    return 0
  }
  if (mode === 'changed') console.log(`The changes need these shards: ${shards.join(', ') || 'none'}.`)
  if (mode === 'long') process.env['E2E_LONG'] = '1'

  if (mode === undefined) await defaultTier(inspectMachine())
  else if (mode === 'unit') asCurrentUser('unit', [...VITEST, '--project=unit', ...words])
  else if (mode === 'long' && words.length === 0) await everything(inspectMachine())
  else if (shards.length > 0) runShards(inspectMachine(), shards)

  if (record) recordSeconds()
  const { text, ok } = summaryOf(parts, strict ?? process.env['GITHUB_ACTIONS'] === 'true')
  console.log(`\n${text}`)
  return ok ? 0 : 1
}

process.exitCode = await main()
