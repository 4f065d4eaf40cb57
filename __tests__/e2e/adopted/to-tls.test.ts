/** Migration from plain HTTP to TLS, in the layouts of other tools. */
import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { openGates } from '../../../lab/gate.js'
import type { Lab } from '../../../lab/lab.js'
import type { FormName } from '../../../lab/layouts/lay-out.js'
import { adopt, type Adopted, hostLines, underWrites } from '../support/adopted.js'
import { kindsOf } from '../support/findings.js'
import { gatewayClient } from '../support/gateway-client.js'
import { initFor } from '../support/init.js'
import { disturbed, killing } from '../support/kill-at.js'
import { blankHosts, e2eLab, newestIn, VERSION } from '../support/lab.js'
import { shownLog } from '../support/shape.js'
import { caInputs, fireRollbackTimer, listedSchemes, overTls, plainAnswers } from '../support/to-tls.js'
import { leaveUnusedSpace } from '../support/unused-space.js'

type Texts = Readonly<Record<string, string>>

const HOSTS = [1, 2, 3, 4]
const MEMBERS = [1, 2, 3]
const LONG = { tags: ['long'], timeout: 600_000 }
const DOWNTIME = { 'allow-downtime': 'true' }

let lab: Lab
let cluster: Adopted
beforeAll(async () => {
  lab = await e2eLab(HOSTS.length)
})
afterAll(() => blankHosts(lab, HOSTS))

const succeed = (operation: string, inputs: Texts = {}) =>
  cluster.succeed(operation, { ...caInputs(cluster), ...inputs })

/** Deploys exactly what the plan has shown, and checks that nothing is left to do. */
const change = async (inputs: Texts) => {
  const result = await succeed('deploy', inputs)
  expect(result.log).not.toContain('not in the plan that was shown')
  expect(result.outputs).toMatchObject({ healthy: 'true', changed: 'true' })
  const next = await succeed('plan', inputs)
  expect(next.outputs['plan-kind'], shownLog(next)).toBe('none')
  expect(next.log).not.toMatch(/were edited|hides later edits/)
  return result
}

const expectOnlyTls = async (members: number): Promise<void> => {
  expect(await plainAnswers(cluster)).toEqual([])
  expect(await listedSchemes(overTls(cluster))).toEqual(Array(members).fill('https https'))
}

/** Returns the inputs that list these hosts as members of a layout. */
const withHosts = async (form: FormName, hosts: readonly number[]): Promise<Texts> => ({
  hosts: hostLines(lab, form, hosts),
  'ssh-known-hosts': (await lab.inputs(hosts, VERSION))['ssh-known-hosts']!,
  'allow-even-members': 'true',
})

/** Changes the other tool's files on stopped members. */
const edit = async (hosts: readonly number[], script: string): Promise<void> => {
  await cluster.stop(hosts)
  for (const host of hosts) await lab.on(host, script)
  await cluster.start(hosts)
}

describe('enabling TLS on a cluster with a config file', () => {
  const second = (): string => `${lab.hosts[0]!.address}0`
  beforeAll(async () => {
    cluster = await adopt(lab, 'plain-http')
  })

  test('rolls back a member that its peers cannot reach with TLS, including its entry in the member list', async () => {
    // The first host connects from an address that is in no certificate.
    const routes = lab.hosts
      .slice(1, 3)
      .map(({ address }) => `ip route add ${address} dev eth0 src ${second()}`)
    await lab.on(1, [`ip address add ${second()}/24 dev eth0`, ...routes].join(' && '))
    const { failure } = await cluster.underWrites(() =>
      cluster.refusal('deploy', { ...caInputs(cluster), tls: 'both' }),
    )
    expect(failure).toMatch(/cannot connect to it with TLS.*certificate-sans.*rolled back and is healthy/is)
    expect((await listedSchemes(cluster)).slice(0, 2)).toEqual(['http http', 'http http'])
    await succeed('health')
  })

  test('after a kill and a timed rollback, backup works and a deploy without tls corrects the member list', async () => {
    await change({ 'certificate-sans': second() })
    const before = await listedSchemes(cluster)
    const gates = await openGates(lab, MEMBERS)
    const inputs = { ...cluster.inputs, ...caInputs(cluster), operation: 'deploy', tls: 'both' }
    await cluster.underWrites(async () => {
      const point = { command: 'confirm the change', turn: 1, act: killing({ fate: 'drop' }) }
      const killed = await disturbed(gates, inputs, point, { post: false }).finally(() => gates.close())
      expect(killed.signal).toBe('SIGKILL')
      for (const host of MEMBERS) await fireRollbackTimer(lab, host)
      expect(await listedSchemes(cluster)).not.toEqual(before)
      await succeed('backup')
      expect((await change({})).log).toContain('no member is restarted for that')
    })
    expect(await listedSchemes(cluster)).toEqual(before)
  })

  test('tls: both makes peers use TLS, and serves clients with or without it', async () => {
    const inputs = { tls: 'both', 'certificate-sans': second() }
    const { warnings } = await cluster.underWrites(() => underWrites(overTls(cluster), () => change(inputs)))
    expect(warnings.join()).toContain('tls: only ends that')
    expect(await listedSchemes(cluster)).toEqual(Array(3).fill('https http'))
    const refusal = await cluster.refusal('plan', { ...caInputs(cluster), tls: 'both', layout: 'own' })
    expect(new Set(kindsOf(refusal))).toEqual(new Set(['layout-with-plain-http']))
  })

  test('tls: only lists the connected clients, and disables plain HTTP permanently', async () => {
    const { log } = await underWrites(overTls(cluster), () => change({ tls: 'only' }))
    expect(log).toMatch(/Clients connected now \(nothing shows which of them use plain HTTP/)
    expect(log).toContain('refuses plain HTTP from the network')
    await expectOnlyTls(3)
    expect((await succeed('plan', { tls: 'both' })).outputs['plan-kind']).toBe('none')
    await cluster.expectFilesUnchanged()
  })
})

test('one approved run applies both TLS and layout: own to a plain HTTP cluster', async () => {
  cluster = await adopt(lab, 'plain-http', [1])
  const hosts = `${hostLines(lab, 'plain-http', [1])} listen=0.0.0.0`
  const inputs = { ...DOWNTIME, hosts, tls: 'only', layout: 'own' }
  const { 'plan-digest': digest = '' } = (await succeed('plan', inputs)).outputs
  await succeed('deploy', { ...inputs, 'expect-plan': digest })
  await expectOnlyTls(1)
  expect(await lab.on(1, 'systemctl cat etcd')).not.toMatch(/zz-etcd-deploy|client-urls=\S*http:/)
  expect((await succeed('plan')).outputs['plan-kind']).toBe('none')
})

test('a 3.6 cluster migrates to tls: only, and keeps its peer URLs across restarts', LONG, async () => {
  cluster = await adopt(lab, 'plain-http')
  await cluster.underWrites(() => change({ version: newestIn(lab), tls: 'both' }))
  await underWrites(overTls(cluster), () => change({ tls: 'only' }))
  for (let restarts = 0; restarts < 2; restarts++) {
    await cluster.stop()
    await Promise.all(MEMBERS.map((host) => lab.on(host, 'systemctl start etcd')))
    await succeed('health')
  }
  await expectOnlyTls(3)
})

test(
  'other operations work on a cluster that uses host names and serves both TLS and plain HTTP (tls: both)',
  LONG,
  async () => {
    await blankHosts(lab, HOSTS)
    cluster = await adopt(lab, 'host-names', [1])
    await change({ ...DOWNTIME, tls: 'both', 'certificate-sans': lab.hosts[0]!.address })
    await cluster.etcdctl('put', 'state', 'saved')
    const { snapshot = '' } = (await succeed('backup')).outputs
    await cluster.etcdctl('put', 'state', 'later')
    const { outputs } = await succeed('restore', { 'restore-from': snapshot, confirm: cluster.clusterId })
    expect(outputs['healthy']).toBe('true')
    expect(await overTls(cluster).etcdctl('get', 'state', '--print-value-only')).toBe('saved\n')
    await leaveUnusedSpace(lab.hosts[0]!.address, {
      ca: await readFile(cluster.ca.certFile, 'utf8'),
      cert: await readFile(cluster.client.certFile, 'utf8'),
      key: await readFile(cluster.client.keyFile, 'utf8'),
    })
    const defragmented = await succeed('defrag', { ...DOWNTIME, 'defrag-threshold': '0% 0MiB' })
    expect(defragmented.outputs['changed']).toBe('true')
    expect((await initFor(lab, cluster.inputs['hosts'])).stdout).toContain('its plan is empty')
    const three = { ...(await withHosts('host-names', MEMBERS)), tls: 'both' }
    await change(three)
    await lab.on(3, 'systemctl stop etcd; rm -r /var/lib/etcd/member')
    await change(three)
    await change({ ...three, 'certificate-key': 'ecdsa-p384' })
    expect(await listedSchemes(cluster)).toEqual(Array(3).fill('https http'))
    await change({ ...three, tls: 'only' })
    await expectOnlyTls(3)
  },
)

test(
  'a single member started by bash -c gets TLS on loopback too, is restored with TLS, and can add a member',
  LONG,
  async () => {
    await blankHosts(lab, HOSTS)
    cluster = await adopt(lab, 'rpm')
    const { log } = await change({ ...DOWNTIME, tls: 'only' })
    expect(log).toContain('tools on its host need TLS at port 2379 of loopback too')
    await expectOnlyTls(1)
    const onLoopback =
      'etcdctl --command-timeout=1s endpoint status >/dev/null 2>&1 && echo open || echo closed'
    expect(await lab.on(1, onLoopback)).toBe('closed\n')
    const { snapshot = '' } = (await succeed('backup')).outputs
    await succeed('destroy', { confirm: cluster.clusterId })
    await succeed('restore', { 'restore-from': snapshot })
    await expectOnlyTls(1)
    await change({ ...DOWNTIME, ...(await withHosts('rpm', [1, 2])) })
    await expectOnlyTls(2)
  },
)

test(
  'JSON gateway clients with passwords keep working after enabling TLS, even with a CN in their certificate',
  LONG,
  async () => {
    cluster = await adopt(lab, 'plain-http', [1])
    await edit([1], `echo 'enable-grpc-gateway: true' >>/etc/etcd/etcd.yaml`)
    const user = { name: 'root', password: 'that of root' }
    await cluster.etcdctl('user', 'add', user.name, `--new-user-password=${user.password}`)
    await cluster.etcdctl('auth', 'enable')
    const dir = await mkdtemp(join(tmpdir(), 'client-'))
    onTestFinished(() => rm(dir, { recursive: true }))
    const login = { ...DOWNTIME, 'etcd-user': user.name, 'etcd-password': user.password }
    await change({ ...login, tls: 'both', 'client-certificates': `patroni=${dir}` })
    const read = (file: string) => readFile(join(dir, file))
    const tls = { ca: await read('ca.crt'), cert: await read('client.crt'), key: await read('client.key') }
    const secure = gatewayClient({ ...user, urls: overTls(cluster).clientUrls, tls })
    await gatewayClient({ ...user, urls: cluster.clientUrls, tls: {} }).put('/app/plain')
    await secure.put('/app/both')
    await change({ ...login, tls: 'only' })
    expect(await secure.keysIn('/app/')).toEqual(['/app/both', '/app/plain'])
  },
)

test.for([
  ['peers', 'peer-urls\\|^initial-cluster:'],
  ['clients', 'client-urls'],
])('tls: only converts a cluster to TLS if just its %s use plain HTTP', LONG, async ([port, lines]) => {
  cluster = await adopt(lab, 'config-file', [1])
  const [url = ''] = cluster.clientUrls
  if (port === 'peers') {
    const [id = ''] = (await cluster.etcdctl('member', 'list')).split(',')
    await cluster.etcdctl(
      'member',
      'update',
      id,
      `--peer-urls=${url.replace('https', 'http').replace(/2379$/, '2380')}`,
    )
  }
  const group = port === 'peers' ? 'peer' : 'client'
  await lab.on(
    1,
    `sed -i '/${lines}/s/https:/http:/g; /^${group}-transport-security/,/^[^ ]/{/^ /d}' /etc/etcd/prod.yml
    systemctl restart ${cluster.form.placesOn(1).service}`,
  )
  await change({ ...DOWNTIME, tls: 'only' })
  expect(await listedSchemes(cluster)).toEqual(['https https'])
})
