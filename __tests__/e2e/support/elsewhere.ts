import { execFile, spawn } from 'node:child_process'
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { promisify } from 'node:util'
import { NODE } from '../../../lab/node-binary.js'
import { BUNDLE } from '../../../lab/runner.js'

export interface Start {
  /** The whole environment except PATH and HOME. CI defaults to `true`. */
  readonly env?: Readonly<Record<string, string>>
  /** Command-line arguments. */
  readonly words?: readonly string[]
  /** Files to create first in the working directory, which is also the home directory. */
  readonly before?: Readonly<Record<string, string>>
  /** The bundle of another release, instead of the current one. */
  readonly bundle?: string
  /** Runs in a pseudo-terminal. */
  readonly terminal?: boolean
  /** Returns what to type at the terminal when a yes/no prompt appears. */
  readonly answer?: () => Promise<string>
  /** Called with all output so far. */
  readonly onText?: (log: string, signal: (name: NodeJS.Signals) => void) => void
}

export interface ElsewhereResult {
  readonly exitCode: number | null
  /** Standard output and standard error together, then each alone. */
  readonly log: string
  readonly stdout: string
  readonly stderr: string
  /** Files that it left in its working directory, by name; the report as `report`. */
  readonly files: Readonly<Record<string, string>>
}

/** Runs the bundle as a CLI in its own directory, outside a GitHub runner, and waits for it to exit. */
export const startElsewhere = async ({
  env = {},
  words = [],
  before = {},
  bundle = BUNDLE,
  terminal = false,
  answer,
  onText,
}: Start): Promise<ElsewhereResult> => {
  const dir = await mkdtemp(join(tmpdir(), 'etcd-deploy-elsewhere-'))
  const [command = '', ...rest] = terminal
    ? ['script', '-qec', `stty cols 60; ${NODE} ${bundle} ${words.join(' ')}`, '/dev/null']
    : [NODE, bundle, ...words]
  try {
    for (const [path, text] of Object.entries(before)) {
      await mkdir(dirname(join(dir, path)), { recursive: true })
      await writeFile(join(dir, path), text)
    }
    const child = spawn(command, rest, {
      cwd: dir,
      env: {
        PATH: process.env['PATH'] ?? '',
        HOME: dir,
        XDG_CACHE_HOME: join(dir, 'cache'),
        TERM: 'xterm',
        CI: 'true',
        ...env,
      },
      stdio: [answer ? 'pipe' : 'ignore', 'pipe', 'pipe'],
    })
    let log = ''
    let typed: Promise<unknown> | undefined
    const said = { stdout: '', stderr: '' }
    for (const name of ['stdout', 'stderr'] as const) {
      child[name]!.on('data', (chunk: Buffer) => {
        log += chunk.toString('utf8')
        said[name] += chunk.toString('utf8')
        if (log.includes('[y/N]')) typed ??= answer?.().then((text) => child.stdin?.write(text))
        onText?.(log, (name) => void child.kill(name))
      })
    }
    const exitCode = await new Promise<number | null>((done) => child.on('close', done))
    return { exitCode, log, ...said, files: await filesIn(dir) }
  } finally {
    await rm(dir, { recursive: true, force: true })
  }
}

const filesIn = async (dir: string): Promise<Record<string, string>> => {
  const names = (await readdir(dir)).filter((name) => name.startsWith('etcd-deploy'))
  const texts = await Promise.all(names.map((name) => readFile(join(dir, name), 'utf8')))
  return Object.fromEntries(
    names.map((name, index) => [
      name.replace(/^etcd-deploy-report-\d+\.json$/, 'report'),
      texts[index] ?? '',
    ]),
  )
}

const PREFIX = 'ETCD_DEPLOY_OUTPUT_'

const named = (pairs: readonly (readonly [string, string])[]): Readonly<Record<string, string>> =>
  Object.fromEntries(
    pairs.map(([name, value]) => [name.slice(PREFIX.length).toLowerCase().replaceAll('_', '-'), value]),
  )

/** Returns the outputs as a step sees them that sources the env file. */
export const bySourcing = async ({ files }: ElsewhereResult): Promise<Readonly<Record<string, string>>> => {
  const { stdout } = await promisify(execFile)('sh', [
    '-c',
    'set -a; eval "$1"; env -0',
    'sh',
    files['etcd-deploy.env'] ?? '',
  ])
  const pairs = stdout
    .split('\0')
    .map((line) => [line.slice(0, line.indexOf('=')), line.slice(line.indexOf('=') + 1)] as const)
  return named(pairs.filter(([name]) => name.startsWith(PREFIX)))
}

/** Returns the outputs as GitLab reads a dotenv report, splitting each line at the first `=`. */
export const asGitlab = async ({ files }: ElsewhereResult): Promise<Readonly<Record<string, string>>> => {
  const text = files['etcd-deploy.env'] ?? ''
  if (Buffer.byteLength(text) > 5 * 1024) throw new Error('GitLab takes no more than 5 KB')
  const lines = text.trimEnd().split('\n')
  return named(
    lines.map((line) => {
      const [, name = '', value = ''] = /^([A-Z0-9_]+)=(.*)$/.exec(line) ?? []
      return [name, value.trim().replace(/\$(\$|\w+)/g, (_, after) => (after === '$' ? '$' : ''))]
    }),
  )
}
