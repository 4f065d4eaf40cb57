/**
 * The distribution's Prometheus, Pushgateway and node_exporter on loopback, set up as docs/prometheus.md
 * says.
 */
import { execFile, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { type AddressInfo, createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { promisify } from 'node:util'
import { expect, onTestFinished } from 'vitest'
import { parse } from 'yaml'
import { readPage } from '../../docs/markdown.js'
import { pathOf } from '../../workflows/workflow.js'

export interface Monitoring {
  /** Checks the text with promtool, and then runs both documented steps with it. */
  readonly publish: (metrics: string) => Promise<void>
  /** The firing alerts, sorted, each as its name, job and member. */
  readonly alerts: () => Promise<readonly string[]>
  /** The number of series that a query returns. */
  readonly countSeries: (query: string) => Promise<number>
}

interface Labeled {
  readonly labels: Readonly<Record<string, string>>
}

const freeAddress = async (): Promise<string> => {
  const server = createServer().listen(0, '127.0.0.1')
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  await once(server.close(), 'close')
  return `127.0.0.1:${port}`
}

/** Starts a server on loopback until the test ends, and returns its address. */
const serve = async (binary: string, ...flags: readonly string[]): Promise<string> => {
  const address = await freeAddress()
  const child = spawn(binary, [`--web.listen-address=${address}`, '--log.level=error', ...flags], {
    stdio: ['ignore', 'ignore', 'inherit'],
  })
  const ended = once(child, 'exit')
  onTestFinished(async () => void (child.kill('SIGKILL'), await ended))
  await expect.poll(async () => (await fetch(`http://${address}/metrics`)).ok, { timeout: 60_000 }).toBe(true)
  return address
}

export const startMonitoring = async (prometheus: string): Promise<Monitoring> => {
  const tool = (name: string): string => join(dirname(prometheus), name)
  const dir = await mkdtemp(join(tmpdir(), 'etcd-deploy-prometheus-'))
  onTestFinished(() => rm(dir, { recursive: true }))
  const textfiles = join(dir, 'textfiles')
  await mkdir(textfiles)
  const { blocks } = readPage(await readFile(pathOf('docs/prometheus.md'), 'utf8'))
  const [push, write, rules] = blocks.map(({ text }) => text) as [string, string, string]

  const gateway = await serve(tool('prometheus-pushgateway'), '--persistence.file=')
  const exporter = await serve(
    tool('prometheus-node-exporter'),
    '--collector.disable-defaults',
    '--collector.textfile',
    `--collector.textfile.directory=${textfiles}`,
  )
  const config = {
    global: { scrape_interval: '1s', evaluation_interval: '1s' },
    rule_files: ['rules.yml'],
    scrape_configs: [
      { job_name: 'gateway', honor_labels: true, static_configs: [{ targets: [gateway] }] },
      { job_name: 'node', static_configs: [{ targets: [exporter] }] },
    ],
  }
  await writeFile(join(dir, 'rules.yml'), rules)
  await writeFile(join(dir, 'prometheus.yml'), JSON.stringify(config))
  const server = await serve(
    prometheus,
    `--config.file=${dir}/prometheus.yml`,
    `--storage.tsdb.path=${dir}/data`,
  )
  const ask = async <T>(path: string): Promise<T> =>
    ((await (await fetch(`http://${server}/api/v1/${path}`)).json()) as { data: T }).data

  return {
    publish: async (metrics) => {
      const checked = spawnSync(tool('promtool'), ['check', 'metrics'], { input: metrics, encoding: 'utf8' })
      expect([checked.status, checked.stdout + checked.stderr]).toEqual([0, ''])
      const env = {
        PATH: process.env['PATH'],
        METRICS: metrics,
        PUSHGATEWAY: `http://${gateway}`,
        TEXTFILES: textfiles,
      }
      for (const step of [push, write])
        await promisify(execFile)('bash', ['-ec', (parse(step) as [{ run: string }])[0].run], { env })
    },
    alerts: async () =>
      (await ask<{ alerts: readonly Labeled[] }>('alerts')).alerts
        .map(({ labels }) => [labels['alertname'], labels['job'], labels['member']].filter(Boolean).join(' '))
        .sort(),
    countSeries: async (query) =>
      (await ask<{ result: readonly unknown[] }>(`query?query=${encodeURIComponent(query)}`)).result.length,
  }
}
