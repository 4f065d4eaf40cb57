import { execFile, spawn } from 'node:child_process'
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { promisify } from 'node:util'
import { BUNDLE } from '../../../lab/runner.js'

export interface Start {
  /** All of the environment but PATH, HOME and CI, which is `true` where it is not given. */
  readonly env?: Readonly<Record<string, string>>
  /** Words of the command line. */
  readonly words?: readonly string[]
  /** Files that are there before, below its working directory, which is its home too. */
  readonly before?: Readonly<Record<string, string>>
  /** The program of another release, in place of today's. */
  readonly bundle?: string
  /** On a terminal of its own. */
  readonly terminal?: boolean
  /** Gives what is typed at that terminal once a question for yes or no appears. */
  readonly answer?: () => Promise<string>
  /** Called with all that was written so far. */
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

/** Starts the bundle as a program in a folder of its own, as no GitHub runner does, and waits for its end. */
export const startElsewhere = async ({
  env = {},
  words = [],
  before = {},
  bundle = BUNDLE,
  terminal = false,
  answer,
  onText,
}: Start): Promise<ElsewhereResult> => {
  const folder = await mkdtemp(join(tmpdir(), 'etcd-deploy-elsewhere-'))
  const program = process.env['E2E_NODE'] ?? process.execPath
  const [command = '', ...rest] = terminal
    ? ['script', '-qec', `stty cols 60; ${program} ${bundle} ${words.join(' ')}`, '/dev/null']
    : [program, bundle, ...words]
  try {
    for (const [path, text] of Object.entries(before)) {
      await mkdir(dirname(join(folder, path)), { recursive: true })
      await writeFile(join(folder, path), text)
    }
    const child = spawn(command, rest, {
      cwd: folder,
      env: {
        PATH: process.env['PATH'] ?? '',
        HOME: folder,
        XDG_CACHE_HOME: join(folder, 'cache'),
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
    return { exitCode, log, ...said, files: await filesIn(folder) }
  } finally {
    await rm(folder, { recursive: true, force: true })
  }
}

const filesIn = async (folder: string): Promise<Record<string, string>> => {
  const names = (await readdir(folder)).filter((name) => name.startsWith('etcd-deploy'))
  const texts = await Promise.all(names.map((name) => readFile(join(folder, name), 'utf8')))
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

/** Outputs as a step reads them that sources the file in its shell. */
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

/** Outputs as GitLab reads a dotenv report: what is before the first `=` of a line, and all that is behind it. */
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
