/** Implements script/campaign, whose header documents the options. */
import '../script/lib/uncaught-errors.js'
import { execFileSync } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { mkdir, readFile, rm, writeFile } from 'node:fs/promises'
import { join, resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { parse } from 'yaml'
import { labUp, MIXED_SYSTEMS } from '../lab/lab.js'
import { type Chain, generateChains, ONLY_NAMES } from './chains.js'
import type { CampaignContext } from './cluster.js'
import { mirroredReleases } from './hosts.js'
import { IGNORABLE } from './violations.js'
import { executedChain, type Outcome, runChain } from './run-chain.js'
import { buildWithout, RULES } from './rules.js'
import { shorten } from './shorten.js'
import { type Result, tally } from './tally.js'
import { HOSTS } from './desired-state.js'

const USAGE = `usage: script/campaign [--minutes N] [--operations N] [--seed S [--chain N] | --replay CHAIN] [--mixed]
                       [--only NAME,...] [--action DIR [--ignore NAME,...] | --without RULE] [--shorten N]
       script/campaign --sum RESULT...`
const ROOT = resolve(import.meta.dirname, '..')
const CACHE = join(ROOT, '.cache/campaign')

/** Parses the command line. Throws if it does not match the usage. */
const readOptions = () => {
  const text = { type: 'string' } as const
  const { values, positionals } = parseArgs({
    options: {
      minutes: text,
      operations: text,
      seed: text,
      chain: text,
      replay: text,
      action: text,
      only: text,
      ignore: text,
      without: text,
      shorten: text,
      mixed: { type: 'boolean' },
      sum: { type: 'boolean' },
    },
    allowPositionals: process.argv.includes('--sum'),
  })
  const {
    minutes = '60',
    operations = '99999',
    shorten = '20',
    seed = randomBytes(3).toString('hex'),
  } = values
  if (![minutes, operations, shorten].every((number) => /^\d{1,5}$/.test(number)))
    throw new Error('--minutes, --operations and --shorten take whole numbers')
  if (!/^[\w.]{1,40}$/.test(seed)) throw new Error('a seed has up to 40 letters, digits and dots')
  if (values.chain !== undefined && (!/^[1-9]\d{0,2}$/.test(values.chain) || !values.seed || values.replay))
    throw new Error('--chain takes a number from 1 to 999, and needs --seed without --replay')
  const only = values.only?.split(',') ?? []
  if (only.some((name) => !ONLY_NAMES.includes(name)))
    throw new Error(`--only takes some of: ${ONLY_NAMES.join(', ')}`)
  const ignored = values.ignore?.split(',') ?? []
  if (ignored.some((name) => !IGNORABLE.includes(name) || values.action === undefined))
    throw new Error(`--ignore is for another --action, and takes some of: ${IGNORABLE.join(', ')}`)
  if (values.without !== undefined && !Object.hasOwn(RULES, values.without))
    throw new Error(`--without takes one of: ${Object.keys(RULES).join(', ')}`)
  if (values.without !== undefined && values.action !== undefined)
    throw new Error('--without is not for another --action')
  return {
    ...values,
    only,
    ignored,
    seed,
    minutes: Number(minutes),
    operations: Number(operations),
    shorten: Number(shorten),
    files: positionals,
  }
}

const readJson = async <T,>(file: string): Promise<T> => JSON.parse(await readFile(file, 'utf8')) as T
const writeJson = (file: string, value: unknown) =>
  writeFile(file, `${JSON.stringify(value, undefined, 1)}\n`)

/** Returns a function that returns true once `minutes` have passed. */
const deadlineAfter = (minutes: number): (() => boolean) => {
  const end = performance.now() + minutes * 60_000
  return () => performance.now() >= end
}

const describeChain = ({ name, form, members, minor, hasAuthentication, ballastMb }: Chain): string =>
  `chain ${name}: ${form}${minor ? ` ${minor}` : ''}, ${members} of ${HOSTS.length} hosts` +
  `${hasAuthentication ? ', authentication' : ''}${ballastMb > 0 ? `, ${ballastMb} MB` : ''}`

/** Shrinks a failing chain, and writes the smallest one found next to the failure's logs. */
const saveShortestChain = async (
  context: CampaignContext,
  chain: Chain,
  failed: Outcome,
  dir: string,
  { shorten: minutes, mixed }: ReturnType<typeof readOptions>,
) => {
  const isOver = deadlineAfter(minutes)
  const reproduces = async (smaller: Chain): Promise<boolean> => {
    context.log(`shortening ${describeChain(smaller)}`)
    const { violation } = await runChain(context, smaller, { dir: join(dir, 'attempt'), isOver })
    return violation?.checker === failed.violation?.checker
  }
  const shortest = await shorten(executedChain(chain, failed), reproduces, isOver)
  await rm(join(dir, 'attempt'), { recursive: true, force: true })
  await writeJson(join(dir, 'shortest.json'), shortest)
  context.log(
    `to see it again: script/campaign${mixed ? ' --mixed' : ''} --replay ${join(dir, 'shortest.json')}`,
  )
}

/** Names the bundle by its Git tree, so that results add up across commits that do not change it. */
const bundleName = (): string => {
  const git = (...args: string[]): string =>
    execFileSync('git', ['-C', ROOT, '-c', 'safe.directory=*', ...args], { encoding: 'utf8' }).trim()
  const suffix = git('status', '--porcelain', 'dist') === '' ? '' : '-dirty'
  return `dist ${git('rev-parse', '--short=12', 'HEAD:dist')}${suffix}`
}

/** Checks whether the action in a checkout documents `etcd-args: none`. */
const acceptsNoneArgs = async (checkout: string): Promise<boolean> => {
  const { inputs } = parse(await readFile(resolve(checkout, 'action.yml'), 'utf8')) as {
    inputs: Record<'etcd-args', { description: string }>
  }
  return inputs['etcd-args'].description.includes('`none`')
}

const runCampaign = async (options: ReturnType<typeof readOptions>): Promise<Result> => {
  const { replay, action, without, chain: number } = options
  const replayed = replay && (await readJson<Chain>(replay))
  const seed = replay ? `replay-${options.seed}` : `${options.seed}${number ? `-${number}` : ''}`
  const checkout = action ?? bundleName()
  const product = without ? `${checkout} without ${without}` : checkout
  const context: CampaignContext = {
    lab: await labUp(
      process.env['CAMPAIGN_LAB'] ?? 'campaign',
      HOSTS.length,
      [],
      'power',
      options.mixed ? MIXED_SYSTEMS : [],
    ),
    options: {
      // Older bundles do not list `allow-downtime` in their machine-readable advice, so set it always.
      env: { RUNNER_TOOL_CACHE: join(CACHE, 'releases'), ...(action && { 'INPUT_ALLOW-DOWNTIME': 'true' }) },
      ...(action && { action: resolve(action, 'action.yml') }),
      ...(without && { dist: await buildWithout(without, join(CACHE, `without-${without}`)) }),
    },
    rejectsNone: action !== undefined && !(await acceptsNoneArgs(action)),
    linearizabilityChecker: join(CACHE, 'linearizable'),
    ignored: options.ignored,
    log: console.log,
  }
  const generated = generateChains(options.seed, mirroredReleases(context.lab), options.only)
  const chosen = replayed || Array.from({ length: Number(number ?? 0) }, () => generated.next().value).at(-1)
  const chains = chosen ? [chosen] : generated
  await mkdir(join(CACHE, seed), { recursive: true })
  const [outcomes, isTimeUp]: [Outcome[], () => boolean] = [[], deadlineAfter(options.minutes)]
  const isOver = (stepsOfChain = 0): boolean =>
    isTimeUp() || outcomes.flatMap(({ steps }) => steps).length + stepsOfChain >= options.operations
  const result = { product, seed, outcomes }
  for (const chain of chains) {
    context.log(describeChain(chain))
    const dir = join(CACHE, seed, chain.name)
    const outcome = await runChain(context, chain, { dir, isOver })
    outcomes.push(outcome)
    await writeJson(join(CACHE, seed, 'result.json'), result)
    const problem = outcome.violation?.what ?? outcome.error
    if (problem)
      context.log(`${outcome.violation ? 'VIOLATION' : 'NOT CHECKED'}: ${problem}\nlogs and journals: ${dir}`)
    if (outcome.violation && !replay) await saveShortestChain(context, chain, outcome, dir, options)
    if (isOver() || (without && outcome.violation)) break
  }
  return result
}

const main = async (): Promise<number> => {
  let options: ReturnType<typeof readOptions>
  try {
    options = readOptions()
  } catch (error) {
    console.error(`${(error as Error).message}\n${USAGE}`)
    return 2
  }
  const results = options.sum
    ? await Promise.all(options.files.map(readJson<Result>))
    : [await runCampaign(options)]
  console.log(`\n${tally(results)}`)
  return results.some(({ outcomes }) => outcomes.some(({ violation, error }) => violation ?? error)) ? 1 : 0
}

process.exitCode = await main()
