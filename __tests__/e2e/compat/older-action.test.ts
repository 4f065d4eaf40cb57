import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { run, start } from '../../../lab/runner.js'
import { longUnless } from '../../long.js'
import { reportOf } from '../support/findings.js'
import { e2eLab, newestIn, resetHosts, VERSION } from '../support/lab.js'
import { olderAction, RELEASED, type Released } from '../support/older-action.js'
import { makeToolCache, passed, shownLog } from '../support/shape.js'
import { hostState } from '../support/host-state.js'

const ONE = [1]
const THREE = [1, 2, 3]
const INITIAL_VERSION = '3.5.16'

/** Stages that neither restart a member nor affect its next start. */
const CORRECTIONS = ['correct', 'tools', 'verify']

/** Inputs that each of these releases knows; none of them has its default. */
const SETTINGS: Readonly<Record<string, string>> = {
  'certificate-mode': 'shared',
  'certificate-sans': 'etcd.example.com',
  'certificate-subject': 'O=example,CN=etcd',
  'wal-dir': '/var/lib/etcd-wal',
  'service-name': 'etcd-main',
  'client-port': '12379',
  'peer-port': '12380',
  'cluster-token': 'main',
  'local-http-listener': 'true',
  'etcd-args': '--heartbeat-interval=200\n--snapshot-count=20000',
}

/**
 * The cluster sizes that always run. One member is a much cheaper way to see which files a release wrote, so
 * each set of inputs has three members only once. The long tests use three everywhere.
 */
const USUAL: Readonly<Record<Released, Readonly<Record<'defaults' | 'settings', readonly number[]>>>> = {
  '0.1.0+69df501': { defaults: THREE, settings: ONE },
  '0.1.0+a1e477f': { defaults: ONE, settings: THREE },
  '0.1.0+ddedb33a': { defaults: ONE, settings: ONE },
  '1.0.0': { defaults: ONE, settings: ONE },
  '1.1.0': { defaults: ONE, settings: ONE },
  '1.2.0': { defaults: ONE, settings: ONE },
}

interface Cluster {
  readonly hosts: readonly number[]
  readonly inputs: Readonly<Record<string, string>>
}

let lab: Lab
let cache: Awaited<ReturnType<typeof makeToolCache>>

beforeAll(async () => {
  lab = await e2eLab()
  cache = await makeToolCache()
})
afterAll(() => cache?.remove())

const clusterHostState = ({ hosts, inputs }: Cluster): Promise<readonly string[]> =>
  hostState(lab, hosts, { service: inputs['service-name'] ?? 'etcd' })

/** Checks that the current action plans only corrections, and that planning changes no host. */
const expectNoRestartPlanned = async (cluster: Cluster): Promise<void> => {
  const before = await clusterHostState(cluster)
  const plan = await run({ ...cluster.inputs, operation: 'plan' }, cache.options)
  expect(plan.exitCode, shownLog(plan)).toBe(0)
  expect(await clusterHostState(cluster)).toEqual(before)
  const others = reportOf(plan).plan?.stages.filter(({ kind }) => !CORRECTIONS.includes(kind))
  expect(others, shownLog(plan)).toEqual([])
}

/** Checks that the current action deploys without a restart, and that the next plan is empty. */
const expectToStay = async (cluster: Cluster): Promise<void> => {
  const processes = async () =>
    (await clusterHostState(cluster)).map((state) => state.slice(state.lastIndexOf('MainPID=')))
  const running = await processes()
  await expectNoRestartPlanned(cluster)
  passed(await run(cluster.inputs, cache.options))
  expect(await processes()).toEqual(running)
  const again = await run({ ...cluster.inputs, operation: 'plan' }, cache.options)
  expect(again.outputs['plan-kind'], shownLog(again)).toBe('none')
}

const withVersion = async ({ hosts, inputs }: Cluster, version: string): Promise<Cluster> => ({
  hosts,
  inputs: { ...inputs, ...(await lab.inputs(hosts, version)) },
})

describe.each(RELEASED)('the current action on a cluster created by its release %s', (revision) => {
  let older: Awaited<ReturnType<typeof olderAction>>

  beforeAll(async () => {
    older = await olderAction(revision)
  })
  afterAll(() => older?.remove())

  const deployByOlder = async ({ hosts, inputs }: Cluster): Promise<void> => {
    const downtime = { 'allow-downtime': String(hosts.length === 1) }
    const result = await run({ ...inputs, ...downtime }, { ...cache.options, ...older.options })
    expect(result.exitCode, shownLog(result)).toBe(0)
  }

  const found = async (hosts: readonly number[], version: string, more = {}): Promise<Cluster> => {
    await resetHosts(lab, THREE)
    const cluster = { hosts, inputs: { ...(await lab.inputs(hosts, version)), soak: '0s', ...more } }
    await deployByOlder(cluster)
    return cluster
  }

  const { defaults, settings } = USUAL[revision]

  for (const hosts of new Set([defaults, THREE])) {
    test(
      `restarts no member in a cluster of ${hosts.length}, even after that release upgraded etcd`,
      longUnless(hosts === defaults),
      async () => {
        const cluster = await found(hosts, INITIAL_VERSION)
        await expectNoRestartPlanned(cluster)
        const upgraded = await withVersion(cluster, VERSION)
        await deployByOlder(upgraded)
        await expectToStay(upgraded)
      },
    )
  }

  for (const hosts of new Set([settings, THREE])) {
    test(
      `restarts no member in a cluster of ${hosts.length} with many custom settings`,
      longUnless(hosts === settings),
      async () => {
        await expectToStay(await found(hosts, newestIn(lab), SETTINGS))
      },
    )
  }

  test('finishes an upgrade during which that release was killed', { tags: ['long'] }, async () => {
    const hook = { 'after-member': 'echo one member is rolled' }
    const upgraded = await withVersion(await found(THREE, INITIAL_VERSION, hook), VERSION)
    const begun = await start(upgraded.inputs, { ...cache.options, ...older.options, post: false })
    await begun.sees('one member is rolled')
    begun.signal('SIGKILL')
    await begun.done
    const result = await run(upgraded.inputs, cache.options)
    passed(result)
    expect(result.outputs['version']).toBe(VERSION)
    await expectToStay(upgraded)
  })
})
