/** Takes one kubespray cluster from the first plan to `layout: own` and the next minor version. */
import { afterAll, beforeAll, expect } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { LAYOUT_VERSION } from '../../../lab/layouts/lay-out.js'
import type { RunResult } from '../../../lab/runner.js'
import { adopt, type Adopted } from '../support/adopted.js'
import { blankHosts, e2eLab, newestIn, VERSION } from '../support/lab.js'
import { passed } from '../support/shape.js'
import { pids } from './members.js'
import {
  approving,
  changingNothing,
  expectNoSecretIn,
  HOSTS,
  onAll,
  publishedBy,
  type Texts,
  thrice,
} from './runs.js'
import { servedCertificates } from './served.js'
import { inLongRuns, story } from './story.js'

/** Only a run that issues certificates needs the key of the CA. */
const KEYLESS = { 'ca-key': '' }
const NEW_NAME = 'etcd.example.com'

let lab: Lab
let cluster: Adopted
/** The processes of kubespray's second cluster on the same hosts, which no run may restart. */
let eventsPids: readonly string[]
const published: string[] = []

beforeAll(async () => {
  lab = await e2eLab(HOSTS.length)
  cluster = await adopt(lab, 'kubespray', HOSTS)
  eventsPids = await pids(lab, 'etcd-events')
})
afterAll(() => blankHosts(lab, HOSTS))

const succeed = async (operation: string, more: Texts = {}): Promise<RunResult> => {
  const result = await cluster.succeed(operation, more)
  published.push(publishedBy(result))
  return result
}
const runReadOnly = (operation: string, more: Texts = {}) =>
  changingNothing(lab, () => succeed(operation, more))

/** Deploys while a client writes. The cluster must stay the same one, and the second cluster untouched. */
const change = async (more: Texts): Promise<void> => {
  const result = await cluster.underWrites(() => succeed('deploy', more))
  passed(result)
  expect(result.outputs).toMatchObject({ changed: 'true', 'cluster-id': cluster.clusterId })
  expect(await pids(lab, 'etcd-events')).toEqual(eventsPids)
}

const versions = async (): Promise<readonly string[]> => {
  const statuses = await cluster.etcdctl('endpoint', 'status', '--write-out=json', '--command-timeout=60s')
  return (JSON.parse(statuses) as { Status: { version: string } }[]).map(({ Status }) => Status.version)
}

const served = () =>
  servedCertificates(
    HOSTS.map((host) => lab.hosts[host - 1]!.address),
    { ca: cluster.ca.certificate, cert: cluster.client.certificate, key: cluster.client.key },
  )

const step = story()
const longStep = inLongRuns(step)

step('the first plan is empty, and health finds the cluster', async () => {
  expect((await runReadOnly('plan', KEYLESS)).outputs['plan-kind']).toBe('none')
  expect((await runReadOnly('health', KEYLESS)).outputs).toMatchObject({
    healthy: 'true',
    version: LAYOUT_VERSION,
    'cluster-id': cluster.clusterId,
  })
})

step('backup leaves a snapshot on one host', async () => {
  const { outputs } = await cluster.underWrites(() => succeed('backup', KEYLESS))
  const digests = await onAll(lab, `sha256sum ${outputs['snapshot']} 2>/dev/null | cut -c 1-64`)
  expect(digests.filter(Boolean)).toEqual([outputs['snapshot-sha256']])
  await cluster.expectFilesUnchanged()
})

step("an upgrade uses a drop-in, and leaves kubespray's files unchanged", async () => {
  await change({ ...KEYLESS, version: VERSION })
  expect(await versions()).toEqual(thrice(VERSION))
  expect(await onAll(lab, 'ls /etc/systemd/system/etcd.service.d')).toEqual(thrice('zz-etcd-deploy.conf'))
  await cluster.expectFilesUnchanged()
  await expectNoSecretIn(lab, published, [])
})

longStep('certificates are renewed in place and without a restart, and the other files stay', async () => {
  const ownPair = /^(\d): .*\/member-node\1(-key)?\.pem\b/
  const otherFiles = async () => (await cluster.fingerprint()).split('\n').filter((one) => !ownPair.test(one))
  const state = () =>
    Promise.all([pids(lab), otherFiles(), onAll(lab, 'stat -c "%n %a %U:%G" /etc/ssl/etcd/ssl/*')])
  const [before, old] = await Promise.all([state(), served()])
  await change({ 'certificate-sans': NEW_NAME })
  for (const [index, { subject, subjectAltName = '' }] of (await served()).entries()) {
    expect(subject).toBe(old[index]!.subject)
    const names = [...old[index]!.subjectAltName!.split(', '), `DNS:${NEW_NAME}`]
    expect(subjectAltName.split(', ').sort()).toEqual(names.sort())
  }
  expect(await state()).toEqual(before)
})

longStep(
  "layout: own gives the members the action's unit, binary and user, and keeps their settings",
  async () => {
    const members = () => cluster.etcdctl('member', 'list', '--command-timeout=60s')
    const before = await members()
    const own = { layout: 'own' }
    await change({ ...own, ...approving(await runReadOnly('plan', own)) })
    for (const line of await onAll(lab, 'ps -ww -o user=,args= -p $(systemctl show -P MainPID etcd)')) {
      expect(line).toMatch(/^etcd +\/opt\/kube\/bin\/etcd /)
      expect(line).toContain('--election-timeout=5000')
    }
    expect(await members()).toBe(before)
    expect((await runReadOnly('plan')).outputs['plan-kind']).toBe('none')
    await expectNoSecretIn(lab, published)
  },
)

longStep('the cluster is upgraded to the next minor', async ({ skip }) => {
  const version = newestIn(lab)
  skip(version === VERSION, 'the mirror has no release of etcd 3.6')
  await change({ version })
  expect(await versions()).toEqual(thrice(version))
  await expectNoSecretIn(lab, published)
})
