/** A new user's first CLI session in a terminal. A test checks it, and the README's picture shows it. */
import { execFileSync, spawn } from 'node:child_process'
import { copyFileSync, mkdirSync, writeFileSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import type { Lab } from './lab.js'
import { NODE } from './node-binary.js'
import { BUNDLE } from './runner.js'
import { COLUMNS, screenAfter, type ScreenLine, textOfLine } from './screen.js'

/** A command line, and what the terminal shows below it when it has ended. */
export interface Scene {
  readonly typed: string
  readonly screen: readonly ScreenLine[]
}

export interface FirstDay {
  readonly lab: Lab
  /** Blank hosts of the lab. */
  readonly hosts: readonly number[]
  /** The release of the new cluster, and the one that it is upgraded to. */
  readonly from: string
  readonly to: string
  /** An empty directory. It becomes the user's home, with the repository in `infra`. */
  readonly home: string
}

/** Part of a prompt, and the reply to type when it appears. */
type Answer = readonly [question: string, answer: string]

export const YES: Answer = ['[y/N]', 'y']

/** A command that runs longer than this is assumed to be stuck at a prompt. */
const LIMIT_MS = 240_000

/** Sets up a new user's home directory: the CLI, an SSH key and an empty repository. */
export const moveIn = ({ lab, from, to, home }: FirstDay) => {
  for (const dir of ['bin', '.ssh', 'infra']) mkdirSync(join(home, dir), { mode: 0o700 })
  const command = `#!/bin/sh\nexec '${NODE}' '${BUNDLE}' "$@"\n`
  writeFileSync(join(home, 'bin/etcd-deploy'), command, { mode: 0o755 })
  copyFileSync(lab.ssh.keyFile, join(home, '.ssh/id_ed25519'))
  const env = {
    PATH: [join(home, 'bin'), process.env['PATH']].join(delimiter),
    HOME: home,
    TERM: 'xterm',
    // The lab has no internet access, so its mirror replaces etcd's download site.
    ETCD_DEPLOY_DOWNLOAD_BASE_URL: lab.mirror.url,
    ETCD_DEPLOY_ARCHIVE_SHA256: [from, to]
      .map((one) => `${one} ${lab.mirror.archives[one]?.sha256}`)
      .join('\n'),
  }
  const place = { cwd: join(home, 'infra'), env }
  execFileSync('git', ['init', '--quiet', '--initial-branch=main'], place)
  return place
}

/**
 * Runs a command line in a pseudo-terminal, and types each answer when its question appears. Throws unless it
 * has asked them all and ends with status 0. The question of `recurring` may appear any number of times.
 */
export const typeInTerminal = async (
  place: ReturnType<typeof moveIn>,
  typed: string,
  answers: readonly Answer[],
  recurring?: Answer,
): Promise<Scene> => {
  const line = `stty cols ${COLUMNS} rows 50; ${typed}`
  const child = spawn('script', ['-qec', line, '/dev/null'], { ...place, timeout: LIMIT_MS })
  const open = [...answers]
  let written = ''
  let answeredAt = 0
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    written += text
    const next = open[0] ?? recurring
    if (next === undefined || !written.includes(next[0], answeredAt)) return
    answeredAt = written.length
    open.shift()
    child.stdin.write(`${next[1]}\r`)
  })
  const status = await new Promise((resolve, reject) => child.on('close', resolve).on('error', reject))
  const screen = screenAfter(written)
  if (status === 0 && open.length === 0 && !child.killed) return { typed, screen }
  const shown = screen.map(textOfLine).join('\n')
  throw new Error(`${typed}: status ${String(status)}, ${open.length} answers left over\n${shown}`)
}

/** Answers `init` for a new cluster named production, and accepts every default. */
export const initAnswers = ({ lab, hosts }: FirstDay): readonly Answer[] => [
  ['Name of the cluster', 'production'],
  ['Addresses', hosts.map((host) => lab.hosts[host - 1]?.address).join(', ')],
  ['SSH user', ''],
  ['private key', ''],
  ['Workflows', ''],
  ['this action', ''],
  ['Label of a runner', ''],
  ['Directory for keys', ''],
  ['Upload encrypted backups', ''],
  ['(yes/no)', 'yes'],
]

/** Runs the session, and returns each command with its output. Throws at the first command that fails. */
export const playFirstDay = async (day: FirstDay) => {
  const { from, to } = day
  const place = moveIn(day)
  const type = (typed: string, ...answers: readonly Answer[]) => typeInTerminal(place, typed, answers)
  const init = await type(`etcd-deploy init --version ${from}`, ...initAnswers(day))
  return {
    init,
    create: await type('etcd-deploy deploy', YES),
    status: await type('etcd-deploy status'),
    put: await type('etcd-deploy etcdctl -- put /shop/price 42'),
    edit: await type(`sed -i 's/version: .*/version: ${to}/' etcd-clusters.yml`),
    upgrade: await type('etcd-deploy deploy', YES),
    backup: await type('etcd-deploy backup'),
    mishap: await type('etcd-deploy etcdctl -- del /shop/price'),
    restore: await type('etcd-deploy restore-keys --restore-from latest --restore-keys /shop/price', YES),
    get: await type('etcd-deploy etcdctl -- get /shop/price'),
    lastStatus: await type('etcd-deploy status'),
  }
}

export type Scenes = Awaited<ReturnType<typeof playFirstDay>>
