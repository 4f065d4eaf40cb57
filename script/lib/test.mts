/** The parts of script/test, which explains its words. */
import { execFileSync, spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import type { Results } from '../../__tests__/results-reporter.js'
import { folderOf, type Shard, SHARDS, shardsFor } from './shards.js'
import { NOTHING, type Part, summaryOf } from './summary.js'

const USAGE = `usage: script/test [--full [SHARD...] | --changed [REV] | --long [SHARD...]] [--list] [--record]
The shards are ${SHARDS.join(', ')}.`
const SECONDS_FILE = '__tests__/seconds.json'
/** The order of files that take less than this does not matter. */
const LEAST_RECORDED_SECONDS = 10

const parts: Part[] = [{ name: 'npm packages', seconds: Number(process.env['PACKAGES_SECONDS']), ok: true }]

/** Runs a command as a part, and returns whether it held. It may write its `Results` into RESULTS_FILE. */
const run = (
  name: string,
  [program, ...words]: readonly string[],
  counted?: (ok: boolean) => Results,
): boolean => {
  console.log(`\n== ${name}`)
  const folder = mkdtempSync(join(tmpdir(), 'etcd-deploy-test-'))
  const file = join(folder, 'results.json')
  const began = performance.now()
  const { status } = spawnSync(program!, words, {
    stdio: 'inherit',
    env: { ...process.env, RESULTS_FILE: file },
  })
  const ok = status === 0
  const results = existsSync(file)
    ? { ...NOTHING, ...(JSON.parse(readFileSync(file, 'utf8')) as Partial<Results>) }
    : counted?.(ok)
  rmSync(folder, { recursive: true })
  parts.push({ name, seconds: (performance.now() - began) / 1000, ok, results })
  return ok
}

/** Runs a command that counts as one test. */
const check = (name: string, ...command: readonly string[]): boolean =>
  run(name, command, (ok) => ({ ...NOTHING, passed: Number(ok) }))

const VITEST = [
  'node_modules/.bin/vitest',
  'run',
  '--reporter=default',
  '--reporter=./__tests__/results-reporter.ts',
]

const onHosts = (name: string, ...words: readonly string[]): boolean =>
  run(name, ['script/as-root', ...VITEST, ...words])

/** Runs projects without hosts: files that ask whether they are root as root, and the rest as whoever runs this. */
const withoutHosts = (name: string, ...projects: readonly string[]): void => {
  const command = [...VITEST, ...projects.map((project) => `--project=${project}`)]
  if (process.getuid?.() === 0) return void run(name, command)
  const files = (which: string): readonly string[] =>
    linesOf('grep', '-r', which, '--include=*.test.ts', '--exclude-dir=e2e', 'getuid', '__tests__')
  run(name, [...command, ...files('--files-without-match')])
  run(`${name}, as root`, ['script/as-root', ...command, ...files('--files-with-matches')])
}

/** Returns false if it stopped before the tests. */
const defaultTier = (): boolean => {
  if (!run('lint', ['script/lint']) || !run('setting up the lab', ['script/setup'])) return false
  withoutHosts('unit', 'unit')
  onHosts('smoke', '--project=smoke')
  return true
}

const runShards = (shards: readonly Shard[]): void => {
  if (shards.length === 0 || !run('setting up the shards', ['script/setup', 'full'])) return
  for (const shard of shards) {
    if (shard === 'slow') withoutHosts(shard, 'slow', 'bash')
    else onHosts(shard, '--project=e2e', folderOf(shard))
  }
}

const everything = (): void => {
  if (!defaultTier()) return
  runShards(SHARDS)
  for (const kind of ['roll', 'members', 'restore', 'tls', 'users'])
    check(`kill points: ${kind}`, 'script/kill-points', kind)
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
const readWish = () => {
  const flag = { type: 'boolean' } as const
  const options = { full: flag, changed: flag, long: flag, list: flag, record: flag }
  const { values, positionals: words } = parseArgs({ options, allowPositionals: true })
  const modes = (['full', 'changed', 'long'] as const).filter((mode) => values[mode])
  const [mode] = modes
  if (modes.length > 1) throw new Error(`--${modes.join(' and --')} exclude each other`)
  const most = mode === undefined ? 0 : mode === 'changed' ? 1 : Infinity
  if (words.length > most) throw new Error(`${words[most]} is a word too many`)
  if (mode === 'changed') return { ...values, mode, words, shards: shardsFor(changedSince(words[0])) }
  const unknown = words.find((word) => !SHARDS.some((shard) => shard === word))
  if (unknown !== undefined) throw new Error(`${unknown} is no shard`)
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

const main = (): number => {
  let wish: ReturnType<typeof readWish>
  try {
    wish = readWish()
  } catch (error) {
    console.error(`${(error as Error).message.trim()}\n${USAGE}`)
    return 2
  }
  const { mode, words, shards, list, record } = wish
  if (list) {
    console.log(JSON.stringify(shards))
    return 0
  }
  if (mode === 'changed') console.log(`The changes need these shards: ${shards.join(', ') || 'none'}.`)
  if (mode === 'long') process.env['E2E_LONG'] = '1'

  if (mode === undefined) defaultTier()
  else if (mode === 'long' && words.length === 0) everything()
  else runShards(shards)

  if (record) recordSeconds()
  const { text, ok } = summaryOf(parts)
  console.log(`\n${text}`)
  return ok ? 0 : 1
}

process.exitCode = main()
