/** @module-tag long */
import { readdir } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { stringify } from 'yaml'
import type { Lab } from '../../../lab/lab.js'
import { textOf } from '../../workflows/workflow.js'
import { e2eLab, resetHosts, VERSION } from '../support/lab.js'
import {
  describeOnAct,
  type Repository,
  repositoryOnAct,
  withoutDeploymentKey,
  type WorkflowRun,
} from './runner.js'

const CALLER = '.github/workflows/fleet.yml'
/** The same caller for the published workflow, as in the repositories of its own organization. */
const CALLER_OF_PUBLISHED = '.github/workflows/published.yml'
const JOBS = '.github/workflows/fleet-jobs.yml'
/** One member each. The waves are 1 and 7, so that those between them are empty. */
const HOST_OF = { canary: 1, staging: 2, production: 3 } as const
type Name = keyof typeof HOST_OF
/** A public key; nobody has to decrypt what this test encrypts. */
const AGE_KEY = 'age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p'

describeOnAct('the workflow for fleets on nektos/act', () => {
  let lab: Lab
  let inputs: Readonly<Record<string, string>>
  let repository: Repository

  beforeAll(async () => {
    lab = await e2eLab()
    await resetHosts(lab, Object.values(HOST_OF))
    inputs = await lab.inputs([1], VERSION)
    repository = await repositoryOnAct()
    const example = textOf('docs/examples/fleet.yml')
    await repository.write({
      [CALLER]: example,
      [JOBS]: withoutDeploymentKey(textOf('docs/examples/fleet-jobs.yml')),
      [CALLER_OF_PUBLISHED]: example.replace(`./${JOBS}`, `your-org/etcd-deploy/${CALLER}@v1`),
      'ca.pem': inputs['ca-cert']!,
      known_hosts: inputs['ssh-known-hosts']!,
    })
  })

  afterAll(() => repository.remove())

  const describeClusters = (more: Partial<Record<Name | 'defaults', object>> = {}): Promise<string> => {
    const cluster = (name: Name) => ({ hosts: [lab.hosts[HOST_OF[name] - 1]!.address], ...more[name] })
    const file = {
      defaults: {
        version: VERSION,
        'download-base-url': inputs['download-base-url'],
        'archive-sha256': inputs['archive-sha256'],
        'ca-cert': '@ca.pem',
        'ssh-known-hosts': '@known_hosts',
        'allow-downtime': true,
        soak: '0s',
        ...more.defaults,
      },
      clusters: {
        production: { wave: 7, ...cluster('production') },
        canary: cluster('canary'),
        staging: cluster('staging'),
      },
    }
    return repository.commit('main', { 'etcd-clusters.yml': stringify(file) })
  }

  const start = (event: string, chosen?: Readonly<Record<string, string>>, caller = CALLER) =>
    repository.run(
      caller,
      event,
      { inputs: chosen },
      { SSH_PRIVATE_KEY: inputs['ssh-private-key']!, CA_KEY: inputs['ca-key']! },
    )

  /** The table of the overview, a row for each cluster. */
  const overviewOf = (run: WorkflowRun): readonly Readonly<Record<string, string>>[] => {
    const [head = [], , ...rows] = run
      .summaryOf('overview')
      .split('\n')
      .filter((line) => line.startsWith('|'))
      .map((line) => line.split('|').map((cell) => cell.replaceAll('\\', '').trim()))
    return rows.map((row) => Object.fromEntries(head.map((title, at) => [title, row[at] ?? ''])))
  }

  const planned = {
    clusters: 'success',
    'each canary': 'success',
    'each staging': 'success',
    'each production': 'success',
    plans: 'success',
    approve: 'success',
  }
  const tuned = { 'etcd-args': ['--snapshot-count=20000'] }
  const isTuned = async (name: Name): Promise<boolean> =>
    (await lab.on(HOST_OF[name], 'systemctl cat etcd')).includes('20000')

  /** A merge creates nothing. A manual run creates all three, the first wave before the second. */
  const createAll = async (): Promise<void> => {
    await describeClusters()
    const merged = await start('push')
    expect(merged.log).toContain('cluster-state is existing')
    expect(merged.jobs).not.toHaveProperty('approve')
    const run = await start('workflow_dispatch', { operation: 'deploy', 'cluster-state': 'new' })
    expect(run.passed, run.log).toBe(true)
    expect(run.jobs).toEqual({
      ...planned,
      'wave-1 canary': 'success',
      'wave-1 staging': 'success',
      'wave-2 production': 'success',
      overview: 'success',
    })
    expect(run.log.indexOf('[wave-2 production]')).toBeGreaterThan(run.log.lastIndexOf('[wave-1 '))
    for (const name of Object.keys(HOST_OF)) expect(run.summaryOf('plans')).toContain(`    ${name}: `)
    const well = { Version: VERSION, Health: 'healthy 1/1', Drift: 'none', Backup: 'none' }
    expect(overviewOf(run)).toMatchObject([well, well, well])
    expect(JSON.stringify(overviewOf(run))).not.toContain('unknown')
  }

  /** One cluster of the first wave fails: the other one is finished, and the second wave is not touched. */
  const stopAtFailure = async (): Promise<void> => {
    await describeClusters({ defaults: tuned, canary: { 'before-member': 'exit 3' } })
    const run = await start('push')
    expect(run.passed, run.log).toBe(false)
    expect(run.log).toMatch(/\[wave-1 canary].*before-member/)
    const open = repository.github.issues.filter(({ state }) => state === 'open')
    expect(open.map(({ title }) => title)).toEqual(['etcd canary deploy failed'])
    expect(Object.keys(run.jobs).sort(), run.log).toEqual(
      [...Object.keys(planned), 'wave-1 canary', 'wave-1 staging', 'overview'].sort(),
    )
    expect(run.jobs).toMatchObject({ 'wave-1 canary': 'failure', overview: 'failure' })
    expect([await isTuned('canary'), await isTuned('staging'), await isTuned('production')]).toEqual([
      false,
      true,
      false,
    ])
    const [worst, ...others] = overviewOf(run)
    expect(worst).toMatchObject({ Cluster: 'canary', State: '🔴 red', Drift: 'changes' })
    expect(Object.fromEntries(others.map((row) => [row['Cluster'], row['Drift']]))).toEqual({
      production: 'changes',
      staging: 'none',
    })
  }

  /** The first wave changes the second wave's host after the approval, which makes that plan stale. */
  const refuseOtherPlan = async (): Promise<void> => {
    const { keyFile, knownHostsFile, user } = lab.ssh
    const ssh = `ssh -F none -i ${keyFile} -o UserKnownHostsFile=${knownHostsFile} ${user}@${lab.hosts[2]!.address}`
    await describeClusters({ defaults: tuned, canary: { 'after-member': `${ssh} systemctl stop etcd` } })
    const run = await start('push')
    expect(run.jobs, run.log).toMatchObject({ 'wave-1 canary': 'success', 'wave-2 production': 'failure' })
    expect(run.log).toMatch(/\[wave-2 production].*the plan is not the one that expect-plan names/i)
    expect([await isTuned('canary'), await isTuned('production')]).toEqual([true, false])
    await lab.on(HOST_OF.production, 'systemctl start etcd')
  }

  /** A cluster that already matches the file needs no approval. */
  const skipWhatIsDone = async (): Promise<void> => {
    const run = await start(
      'workflow_dispatch',
      { operation: 'deploy', cluster: 'staging' },
      CALLER_OF_PUBLISHED,
    )
    expect(run.passed, run.log).toBe(true)
    expect(Object.keys(run.jobs)).toEqual(['clusters', 'each staging', 'plans', 'overview'])
    expect(overviewOf(run)).toMatchObject([{ Cluster: 'staging', Drift: 'none' }])
  }

  /** A backup continues to the last wave, although a cluster of the first wave is down. */
  const backUpTheRest = async (): Promise<void> => {
    const copied = { 'snapshot-download': 'backup', 'snapshot-encrypt-to': AGE_KEY }
    await describeClusters({ defaults: tuned, production: copied, canary: { 'health-timeout': '1s' } })
    await lab.on(HOST_OF.canary, 'systemctl stop etcd')
    const run = await start('workflow_dispatch', { operation: 'backup' })
    expect(run.passed, run.log).toBe(false)
    expect(run.jobs).not.toHaveProperty('approve')
    const taken = { Backup: expect.stringMatching(/ ago$/) as string, Health: 'healthy 1/1' }
    expect(overviewOf(run), run.log).toMatchObject([{ Cluster: 'canary', State: '🔴 red' }, taken, taken])
    const kept = await readdir(join(repository.home, 'artifacts/etcd-snapshot.backup.1.production'))
    expect(kept).toEqual([expect.stringMatching(/\.age$/)])
  }

  // Each run continues with the clusters that the previous one left.
  it('deploys three clusters in two waves, and stops when one fails', { timeout: 1_800_000 }, async () => {
    await createAll()
    await stopAtFailure()
    await refuseOtherPlan()
    await skipWhatIsDone()
    await backUpTheRest()
  })

  it.each([
    [6, 'The file has more than 5 waves, and this workflow has jobs for 5; the sixth has c5.'],
    [257, 'The file has more than 256 clusters'],
  ])(
    "refuses %i clusters, each in its own wave, before starting any cluster's job",
    async (length, words) => {
      const hosts = (at: number) => [`127.0.${1 + (at >> 7)}.${1 + (at % 128)}`]
      const clusters = Array.from(
        { length },
        (_, at) => [`c${at}`, { wave: at + 1, hosts: hosts(at) }] as const,
      )
      await repository.commit('main', {
        'etcd-clusters.yml': stringify({ clusters: Object.fromEntries(clusters) }),
      })
      const run = await start('push')
      expect(run.jobs, run.log).toEqual({ clusters: 'failure' })
      expect(run.log).toContain(words)
    },
  )
})
