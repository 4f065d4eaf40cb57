import { execFile } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { outcome } from '../__tests__/report/samples.js'
import type { Lab } from '../lab/lab.js'
import { BUNDLE } from '../lab/runner.js'
import { renderReportJson } from '../src/report/json.js'
import { delayed } from './ssh-routes.js'
import { median, ratios, spread } from './figures.js'

/** The fleet benchmarks: what each compares, and the highest allowed ratio. */
export const FLEET_CASES = {
  clusters: { title: 'clusters: 1,000 clusters to 100', most: 12 },
  overview: { title: 'overview: 1,000 reports to 100', most: 12 },
  'status-all': { title: 'status of nine clusters, 100 ms away: --all to one after the other', most: 0.5 },
} as const

export type FleetCase = keyof typeof FLEET_CASES

/** The durations of both sides of a ratio in milliseconds, one per round. */
export interface Compared {
  readonly case: FleetCase
  readonly times: readonly number[]
  readonly others: readonly number[]
}

/** Returns a line about a comparison, and whether its median ratio is within the limit. */
export const checkComparison = ({ case: name, times, others }: Compared) => {
  const { title, most } = FLEET_CASES[name]
  const found = ratios(times, others)
  return {
    line: `${title}: ${spread(found, 2)}, at most ${most}; ${spread(times)} ms to ${spread(others)} ms`,
    holds: median(found) <= most,
  }
}

/**
 * Runs the CLI in a directory, and returns its duration in ms. Throws unless it succeeds and prints `proof`.
 */
const command = async (cwd: string, words: readonly string[], proof: string): Promise<number> => {
  const options = { cwd, env: { HOME: cwd, PATH: process.env['PATH'] }, maxBuffer: 2 ** 26 }
  const start = performance.now()
  const { stdout } = await promisify(execFile)(process.execPath, [BUNDLE, ...words], options)
  if (!stdout.includes(proof)) throw new Error(stdout)
  return Math.round(performance.now() - start)
}

const withTempDir = async <T>(work: (dir: string) => Promise<T>): Promise<T> => {
  const dir = await mkdtemp(join(tmpdir(), 'etcd-deploy-bench-'))
  return work(dir).finally(() => rm(dir, { recursive: true, force: true }))
}

/** Measures both sides in each round, alternating their order. */
const compare = async (name: FleetCase, rounds: number, ...sides: (() => Promise<number>)[]) => {
  const found: [number[], number[]] = [[], []]
  for (let round = 0; round < rounds; round++)
    for (const side of round % 2 === 0 ? [0, 1] : [1, 0]) found[side]!.push(await sides[side]!())
  return { case: name, times: found[0], others: found[1] }
}

/** Writes a cluster file with three-member clusters, one known_hosts file, and a report for each cluster. */
const writeFleet = async (dir: string, size: number): Promise<void> => {
  const lines = ['defaults:', '  version: 3.6.18', "  ssh-known-hosts: '@known_hosts'", 'clusters:']
  const keys: string[] = []
  const keyStart = Buffer.from('\0\0\0\x0bssh-ed25519\0\0\0\x20', 'latin1')
  for (let n = 0; n < size; n++) {
    const hosts = [1, 2, 3].map((host) => `10.${n >> 8}.${n & 255}.${host}`)
    lines.push(`  c${n}:`, `    wave: ${1 + (n % 3)}`, `    hosts: [${hosts.join(', ')}]`)
    for (const host of hosts)
      keys.push(`${host} ssh-ed25519 ${Buffer.concat([keyStart, randomBytes(32)]).toString('base64')}`)
    await mkdir(join(dir, `reports/c${n}`), { recursive: true })
    const report = renderReportJson(outcome({ clusterName: `c${n}`, operation: 'health' }))
    await writeFile(join(dir, `reports/c${n}/report.json`), report)
  }
  await writeFile(join(dir, 'etcd-clusters.yml'), lines.join('\n'))
  await writeFile(join(dir, 'known_hosts'), keys.join('\n'))
}

/** Measures how an operation without hosts grows from 100 clusters to 1,000. */
export const measureGrowth = (name: 'clusters' | 'overview', rounds: number): Promise<Compared> =>
  withTempDir(async (dir) => {
    const sides = []
    for (const size of [1000, 100]) {
      const cwd = join(dir, String(size))
      await writeFleet(cwd, size)
      sides.push(() => command(cwd, [name, '--results-dir=results'], `${size} clusters`))
    }
    return compare(name, rounds, ...sides)
  })

/** Deploys nine clusters of one member on three hosts, and measures `status` of all behind a delay. */
export const measureStatusOfAll = (lab: Lab, version: string, rounds: number): Promise<Compared> =>
  withTempDir(async (dir) => {
    await lab.command('reset', 'all')
    const doors = await delayed(lab, 3, 100)
    try {
      const { hosts = '', 'ssh-private-key': _, 'ca-key': __, ...defaults } = await doors.inputs(version)
      const clusters = [1, 2, 3].flatMap((wave) =>
        hosts.split('\n').map((line, host) => {
          const ports = { 'client-port': wave * 10_000 + 379, 'peer-port': wave * 10_000 + 380 }
          return [`c${wave}${host}`, { wave, hosts: line, 'service-name': `etcd-${wave}`, ...ports }] as const
        }),
      )
      const file = JSON.stringify({ defaults, clusters: Object.fromEntries(clusters) })
      await writeFile(join(dir, 'etcd-clusters.yml'), file)
      await writeFile(join(dir, 'key'), await readFile(lab.ssh.keyFile), { mode: 0o600 })
      const run = (proof: string, ...words: string[]) =>
        command(dir, [...words, '--ssh-private-key=@key'], proof)
      // The plan of a new cluster depends on those that its host already has.
      const deploy = (name: string) => run('healthy', 'deploy', name, '--yes', `--ca-key=@${lab.ca.keyFile}`)
      for (let from = 0; from < clusters.length; from += 3)
        await Promise.all(clusters.slice(from, from + 3).map(([name]) => deploy(name)))
      const inTurn = async (): Promise<number> => {
        let total = 0
        for (const [name] of clusters) total += await run('1 of 1 endpoints healthy', 'status', name)
        return total
      }
      return await compare('status-all', rounds, () => run('9 clusters', 'status', '--all'), inTurn)
    } finally {
      await doors.close()
      await lab.command('reset', 'all')
    }
  })
