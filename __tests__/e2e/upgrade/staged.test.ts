import { describe, expect, onTestFinished, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import type { FormName } from '../../../lab/layouts/lay-out.js'
import type { RunResult } from '../../../lab/runner.js'
import { adopt } from '../support/adopted.js'
import { runningCluster } from '../support/running-cluster.js'
import { kindsOf } from '../support/findings.js'
import { blankHosts, e2eLab, LATEST, missingIn, OLD as OLDEST } from '../support/lab.js'
import { leadFromLast } from '../support/leader.js'
import type { ClientTls } from '../support/member-gateway.js'
import { shownLog } from '../support/shape.js'
import { startStreamingClients, type StreamingClients } from '../support/streaming-clients.js'

const [OLD, NEW] = LATEST
/** The upgrade from it to `OLD` makes authentication stricter. */
const EARLY_PATCH = '3.5.16'
const TIMEOUT_MS = 20 * 60_000

type Inputs = Readonly<Record<string, string>>

interface Cluster {
  readonly lab: Lab
  readonly hosts: readonly number[]
  readonly urls: readonly string[]
  readonly client: ClientTls
  /** Runs an operation that must succeed. `version` is not set unless `inputs` has it. */
  succeed(operation: string, inputs?: Inputs): Promise<RunResult>
  /** The same, for an operation that must fail. */
  refusal(operation: string, inputs?: Inputs): Promise<RunResult>
  leave(): Promise<void>
}

const ownCluster = async (size: number, version: string = OLD): Promise<Cluster> => {
  const cluster = await runningCluster(size, version)
  const runTo =
    (exitCode: number): Cluster['succeed'] =>
    async (operation, inputs = {}) => {
      const result = await cluster.go(inputs['version'] ?? version, { operation, version: '', ...inputs })
      expect(result.exitCode, shownLog(result)).toBe(exitCode)
      return result
    }
  return {
    ...cluster,
    urls: cluster.addresses.map((address) => `https://${address}:2379`),
    succeed: runTo(0),
    refusal: runTo(1),
  }
}

const adoptedCluster = async (
  size: number,
  version: string = OLD,
  form: FormName = 'kubespray',
): Promise<Cluster> => {
  const [lab, hosts] = [await e2eLab(), Array.from({ length: size }, (_, index) => index + 1)]
  const cluster = await adopt(lab, form, hosts, version)
  return {
    lab,
    hosts,
    urls: cluster.clientUrls,
    client: { ca: cluster.ca.certificate, cert: cluster.client.certificate, key: cluster.client.key },
    succeed: (operation, inputs) => cluster.succeed(operation, inputs),
    refusal: (operation, inputs) => cluster.refusal(operation, inputs),
    leave: () => blankHosts(lab, hosts),
  }
}

const MAIN_PID = '$(systemctl show -P MainPID etcd)'

const onAll = ({ lab, hosts }: Cluster, line: string): Promise<readonly string[]> =>
  Promise.all(hosts.map(async (host) => (await lab.on(host, line)).trim()))

const pidsOf = (cluster: Cluster): Promise<readonly string[]> => onAll(cluster, `echo ${MAIN_PID}`)

const versionsOf = (cluster: Cluster): Promise<readonly string[]> =>
  onAll(cluster, `/proc/${MAIN_PID}/exe --version | sed -n 's/^etcd Version: //p'`)

/**
 * Checks that the first `upgraded` members run the new version, the others the old one, and no timer is
 * armed.
 */
const expectUpgraded = async (cluster: Cluster, upgraded: number): Promise<void> => {
  expect(await versionsOf(cluster)).toEqual(cluster.hosts.map((host) => (host <= upgraded ? NEW : OLD)))
  const timers = await onAll(cluster, 'systemctl list-timers --all --no-legend "etcd-deploy*"')
  expect(timers).toEqual(cluster.hosts.map(() => ''))
}

const remainingOf = ({ outputs }: RunResult): unknown => JSON.parse(outputs['remaining']!)

const deployWithDigest = async (cluster: Cluster, inputs: Inputs): Promise<RunResult> => {
  const plan = await cluster.succeed('plan', inputs)
  const deployed = await cluster.succeed('deploy', { ...inputs, 'expect-plan': plan.outputs['plan-digest']! })
  expect(deployed.outputs).toMatchObject({ healthy: 'true', remaining: plan.outputs['remaining'] })
  return deployed
}

/** Plans and deploys with the plan's digest. Exactly the members whose version changes must be restarted. */
const deployApproved = async (
  cluster: Cluster,
  inputs: Inputs,
  [before, after]: readonly [number, number],
): Promise<RunResult> => {
  const pids = await pidsOf(cluster)
  const deployed = await deployWithDigest(cluster, inputs)
  await expectUpgraded(cluster, after)
  expect((await pidsOf(cluster)).map((pid, index) => pid !== pids[index])).toEqual(
    cluster.hosts.map((host) => host <= before !== host <= after),
  )
  return deployed
}

const addressesOf = ({ urls }: Cluster): readonly string[] => urls.map((url) => new URL(url).hostname)

const deployStage = async (cluster: Cluster, limit: string, counts: readonly [number, number]) => {
  if (counts[0] === 0) await leadFromLast(addressesOf(cluster), cluster.client)
  const deployed = await deployApproved(cluster, { version: NEW, 'stop-after': limit }, counts)
  const endpoints = JSON.parse(deployed.outputs['endpoints']!) as readonly { name: string }[]
  expect(remainingOf(deployed)).toEqual(endpoints.slice(counts[1]).map(({ name }) => name))
  expect(deployed.log).toMatch(new RegExp(`Upgraded ${counts[1] - counts[0]} members? to ${NEW}`))
}

const goBack = async (cluster: Cluster, upgraded: number): Promise<void> =>
  expect(remainingOf(await deployApproved(cluster, { version: OLD }, [upgraded, 0]))).toEqual([])

/** Runs the scheduled jobs of a cluster. They must report the rollout, and restart no member. */
const runScheduledJobs = async (cluster: Cluster, limit: string, upgraded: number): Promise<void> => {
  const pids = await pidsOf(cluster)
  const health = await cluster.succeed('health')
  const backup = await cluster.succeed('backup', { 'snapshot-verify': 'restore' })
  const renewal = await cluster.succeed('deploy', { 'certificate-sans': `stage-${upgraded}.example.com` })
  for (const { log } of [health, backup, renewal]) expect(log).toContain('an upgrade is staged or unfinished')
  expect(renewal.log).toContain(`Renewed certificates on ${cluster.hosts.length} members`)
  const repeated = await cluster.succeed('deploy', { version: NEW, 'stop-after': limit })
  expect(repeated.outputs['changed']).toBe('false')
  expect(remainingOf(repeated)).toHaveLength(cluster.hosts.length - upgraded)
  expect(await pidsOf(cluster)).toEqual(pids)
  await expectUpgraded(cluster, upgraded)
}

/** Starting the last member on the new version would complete the upgrade. */
const startStoppedLastMember = async (cluster: Cluster): Promise<void> => {
  const last = cluster.hosts.length
  await cluster.lab.on(last, 'systemctl stop etcd')
  const started = await cluster.succeed('deploy', { version: NEW, 'stop-after': 'all-but-one' })
  expect(remainingOf(started)).toHaveLength(1)
  await expectUpgraded(cluster, last - 1)
}

const withClients = async (cluster: Cluster, work: (clients: StreamingClients) => Promise<void>) => {
  const clients = await startStreamingClients(cluster.urls, cluster.client)
  await work(clients).finally(async () => {
    await clients.stop()
    await cluster.leave()
  })
}

describe.for([
  { form: 'own', size: 3, create: ownCluster, tags: [] },
  { form: 'own', size: 5, create: ownCluster, tags: ['long'] },
  { form: 'adopted', size: 3, create: adoptedCluster, tags: [] },
  { form: 'adopted', size: 5, create: adoptedCluster, tags: ['long'] },
])('an upgrade of $size members in batches with stop-after ($form)', ({ size, create, tags }) => {
  test(
    'can be rolled back after one member and after all but one, and then completes in three runs',
    { tags, timeout: TIMEOUT_MS },
    async ({ skip }) => {
      skip(missingIn(await e2eLab(), [OLD, NEW]).length > 0)
      const cluster = await create(size)
      await withClients(cluster, async (clients) => {
        await deployStage(cluster, '1', [0, 1])
        await goBack(cluster, 1)
        await deployStage(cluster, 'all-but-one', [0, size - 1])
        await startStoppedLastMember(cluster)
        await goBack(cluster, size - 1)
        await clients.expectUndisturbed()

        await deployStage(cluster, '1', [0, 1])
        await runScheduledJobs(cluster, '1', 1)
        await deployStage(cluster, 'all-but-one', [1, size - 1])
        await runScheduledJobs(cluster, 'all-but-one', size - 1)
        await deployStage(cluster, 'none', [size - 1, size])
        await clients.expectUndisturbed()
      })
    },
  )
})

test('the first stage of an adopted cluster restarts a follower, and its approval survives an election', async ({
  skip,
}) => {
  skip(missingIn(await e2eLab(), [EARLY_PATCH, OLD]).length > 0)
  const cluster = await adoptedCluster(3, EARLY_PATCH)
  onTestFinished(() => cluster.leave())
  const [first = '', second = '', third = ''] = addressesOf(cluster)
  const stage = { version: OLD, 'stop-after': '1' }
  await leadFromLast([third, second, first], cluster.client)
  const plan = await cluster.succeed('plan', stage)
  // The members serve no metrics port, and have no authentication.
  expect(shownLog(plan)).not.toMatch(/leadership transfer|without a login/)

  await leadFromLast([first, third, second], cluster.client)
  const deployed = await cluster.succeed('deploy', { ...stage, 'expect-plan': plan.outputs['plan-digest']! })
  expect(await versionsOf(cluster)).toEqual([EARLY_PATCH, OLD, EARLY_PATCH])
  expect(shownLog(deployed)).not.toMatch(/could not check|cannot check/)

  const paused = await cluster.succeed('plan', stage)
  expect(shownLog(paused).match(/read latency [\d.]+ ms, memory \d+ MiB/g), shownLog(paused)).toHaveLength(3)
})

describe.for([
  { form: 'own', old: OLDEST, next: OLD },
  { form: 'own', old: OLD, next: NEW },
  { form: 'adopted', old: OLDEST, next: OLD },
])('a paused upgrade from $old to $next whose last old member is lost ($form)', ({ form, old, next }) => {
  test(
    'stays paused with stop-after, can be rolled back, and is completed only with notice',
    { timeout: TIMEOUT_MS },
    async ({ skip }) => {
      skip(missingIn(await e2eLab(), [old, next]).length > 0)
      const cluster = await (form === 'own' ? ownCluster(3, old) : adoptedCluster(3, old, 'etcdadm'))
      const paused = { version: next, 'stop-after': 'all-but-one' }
      const pauseAndLoseLastMember = async (): Promise<void> => {
        await leadFromLast(addressesOf(cluster), cluster.client)
        await cluster.succeed('deploy', paused)
        await cluster.lab.command('wipe', '3')
      }
      const expectRefusal = async (inputs: Inputs, kind: string): Promise<void> => {
        const refused = await cluster.refusal('deploy', inputs)
        expect([kindsOf(refused), refused.outputs['changed']], shownLog(refused)).toEqual([[kind], 'false'])
      }
      try {
        await pauseAndLoseLastMember()
        await expectRefusal(paused, 'stage-removes-old-member')
        await expectRefusal({ version: old }, 'downtime-not-allowed')
        const back = await deployWithDigest(cluster, { version: old, 'allow-downtime': 'true' })
        expect(back.log).not.toContain('completes the upgrade')
        expect(await versionsOf(cluster)).toEqual([old, old, old])

        await pauseAndLoseLastMember()
        const forward = await deployWithDigest(cluster, { version: next })
        expect(forward.log).toMatch(/Cluster version: removing \S+ completes the upgrade/)
        expect(await versionsOf(cluster)).toEqual([next, next, next])
      } finally {
        await cluster.leave()
      }
    },
  )
})
