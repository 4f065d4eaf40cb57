import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { beforeAll, describe, expect, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { run, type RunResult } from '../../../lab/runner.js'
import { diagramsIn, parseDiagram } from '../../report/mermaid-parser.js'
import { schemaFaults } from '../../report/schema.js'
import { type ElsewhereResult, startElsewhere } from '../support/elsewhere.js'
import { e2eLab, blankHosts, VERSION } from '../support/lab.js'
import { sampleSecrets, secretsSeen } from '../support/secrets.js'
import { passed } from '../support/shape.js'

const HOSTS = [1, 2, 3]
const FROM = '3.5.16'

/** What users see of a bootstrap and an upgrade with debug output. */
describe('log and summary', () => {
  let lab: Lab
  let deployed: RunResult
  let rolled: RunResult
  let found: readonly string[]
  const nameOf = (host: number): string => `etcd-${lab.hosts[host - 1]?.address}`
  const notices = ({ log }: RunResult): readonly string[] =>
    [...log.matchAll(/^::notice(?: [^:]*)?::(.*)$/gm)].map(([, text = '']) => text)

  const replayed = async (report: unknown): Promise<ElsewhereResult> => {
    const dir = await mkdtemp(join(tmpdir(), 'etcd-deploy-replay-'))
    const path = join(dir, 'report.json')
    await writeFile(path, JSON.stringify(report))
    return startElsewhere({ words: ['replay', path] }).finally(() => rm(dir, { recursive: true }))
  }

  beforeAll(async () => {
    lab = await e2eLab()
    await blankHosts(lab)
    const sampler = sampleSecrets(lab, HOSTS)
    deployed = await run(await lab.inputs(HOSTS, FROM), { env: { RUNNER_DEBUG: '1' } })
    // Progress is logged every ten seconds, so only a longer wait is sure to get a line.
    rolled = await run({ ...(await lab.inputs(HOSTS, VERSION)), soak: '12s' }, { env: { RUNNER_DEBUG: '1' } })
    await sampler.stop()
    found = await secretsSeen(lab, sampler, deployed.log + rolled.log, HOSTS)
    for (const result of [deployed, rolled]) passed(result)
  })

  test('debug output is a transcript of the commands on each host, without a secret', () => {
    for (const host of HOSTS) {
      expect(deployed.log).toMatch(
        new RegExp(`^::debug::${nameOf(host)}: start etcd with etcd(?: 2380)?: exit 0 after `, 'm'),
      )
      expect(rolled.log).toMatch(
        new RegExp(
          `^::debug::${nameOf(host)}: restart etcd with etcd /var/lib/etcd-deploy/etcd '' 127.0.0.1 2381: exit 0 after `,
          'm',
        ),
      )
    }
    expect(deployed.log).toMatch(/^::debug::etcd-\S+: .*and stdin: exit 0/m)
    expect(found).toEqual([])
  })

  test('debug output is off by default', async () => {
    const health = await run({ ...(await lab.inputs(HOSTS, VERSION)), operation: 'health' })
    expect(health.log).not.toContain('::debug::')
  })

  test('the log shows what the run waits for and for how long, and the upload progress', () => {
    expect(rolled.log).toMatch(/^etcd-\S+: .* \(\d.* so far\)$/m)
    expect(rolled.log).toMatch(
      new RegExp(`^${nameOf(1)}: etcd ${VERSION} sent, (\\S+) of \\1 MB \\(100 %\\)$`, 'm'),
    )
  })

  test("leadership transfers are logged, snapshots are notices, and annotations stay within GitHub's limit of ten", () => {
    const said = notices(rolled)
    expect(rolled.log).toMatch(/^leadership transferred from etcd-\S+ to etcd-\S+ at \S+ UTC$/m)
    expect(said.join('\n')).toMatch(/^snapshot of etcd-\S+: \/var\/backups\/etcd\//m)
    for (const list of [said, rolled.warnings, rolled.errors]) expect(list.length).toBeLessThanOrEqual(10)
    expect(rolled.errors).toEqual([])
  })

  test('the summary shows members before and after', () => {
    expect(rolled.summary).toMatch(/^## ✅ etcd 3\.5\.16 → 3\.5\.30, 3 of 3 endpoints healthy$/m)
    for (const host of HOSTS)
      expect(rolled.summary).toMatch(
        new RegExp(
          `^\\| ${nameOf(host)} \\| ✅ healthy \\| 3.5.16 → 3.5.30 \\|[^|]+\\| [≤ \\d.]+ ms \\| updated: release`,
          'm',
        ),
      )
    expect(rolled.summary).toMatch(/\| leader → follower \|/)
  })

  test("the summary shows each member's restart in a valid mermaid chart and its write gap, and the report lists its phases", async () => {
    const diagrams = await Promise.all(diagramsIn(rolled.summary).map(parseDiagram))
    expect(diagrams.map(({ kind }) => kind)).toEqual(['gantt'])
    const { tasks } = diagrams[0]!
    const { phases } = rolled.report as {
      phases: { member: string; phase: string; from: number; to: number }[]
    }
    for (const host of HOSTS) {
      const bars = tasks.filter(({ name }) => name.startsWith(`${nameOf(host)} `))
      expect(Math.max(...bars.map(({ ms }) => ms))).toBeGreaterThanOrEqual(12_000)
      expect(rolled.summary).toMatch(new RegExp(`^\\| ${nameOf(host)} \\|.* MiB \\| [\\d.]+ m?s \\|$`, 'm'))
      const own = phases.filter(({ member }) => member === nameOf(host))
      const soak = own.find(({ phase }) => phase === 'soak')
      expect(soak && soak.to - soak.from).toBeGreaterThanOrEqual(12_000)
      expect(own.map(({ phase }) => phase)).toEqual(
        expect.arrayContaining(['arm', 'swap', 'restart', 'confirm']),
      )
    }
    expect(
      tasks
        .filter(({ section }) => section === 'Run')
        .map(({ name }) => name)
        .join(),
    ).toMatch(/Roll 3 members/)
  })

  test('the JSON report lists the phases and matches its schema', () => {
    const { phases, roll } = rolled.report as { phases: unknown[]; roll: { rolled: string[] } }
    expect(phases.length).toBeGreaterThan(15)
    expect([...roll.rolled].sort()).toEqual(HOSTS.map(nameOf).sort())
    for (const { report } of [deployed, rolled]) expect(schemaFaults(report)).toEqual([])
  })

  test('replay reproduces each plan from its report without contacting a host', async () => {
    for (const { report } of [deployed, rolled]) {
      const { plan } = report as { plan: { summary: string } }
      const { log, exitCode } = await replayed(report)
      expect(log).toContain(`${plan.summary}\n`)
      expect(log).toContain('plan is the same')
      expect(log).not.toContain('The digest of the report is')
      expect(exitCode).toBe(0)
    }
    const { exitCode, log } = await replayed({
      ...(rolled.report as object),
      plan: (deployed.report as { plan: unknown }).plan,
    })
    expect([exitCode, log]).toEqual([1, expect.stringContaining('plan.kind: was "bootstrap", is "roll"')])
  })
})
