/** Quirks of public templates that the other layouts lack. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { adopt, type Adopted } from '../support/adopted.js'
import { finding, findingsOf, kindsOf } from '../support/findings.js'
import { blankHosts, e2eLab, VERSION } from '../support/lab.js'

const HOSTS = [1, 2, 3, 4]

let lab: Lab
let cluster: Adopted

// KubeKey: peer URLs for IPv4 and IPv6, and root in a directory of the user etcd. Vitastor: no path to etcd.
beforeAll(async () => {
  lab = await e2eLab(HOSTS.length)
  await blankHosts(lab, [4])
  cluster = await adopt(lab, 'plain-http')
  const rows = (await cluster.etcdctl('member', 'list')).split('\n')
  for (const { number, address, address6 } of lab.hosts.slice(0, 3)) {
    const urls = `http://${address}:2380,http://[${address6}]:2380`
    const [id = ''] = rows.find((row) => row.includes(`//${address}:`))!.split(',')
    await cluster.etcdctl('member', 'update', id, `--peer-urls=${urls}`)
    await cluster.stop([number])
    await lab.on(
      number,
      `sed -i 's|peer-urls: .*|peer-urls: ${urls}|' /etc/etcd/etcd.yaml
sed -i 's|^User=.*|User=root|; s|=/usr/bin/etcd|=etcd|' /etc/systemd/system/etcd.service; systemctl daemon-reload`,
    )
    await cluster.start([number])
  }
})
afterAll(() => blankHosts(lab, HOSTS))

test("an adopted cluster has an empty first plan, and a member added after an upgrade gets its binary at the others' path", async () => {
  expect((await cluster.succeed('plan')).outputs['plan-kind']).toBe('none')
  await cluster.underWrites(() => cluster.succeed('deploy', { version: VERSION }))
  const { hosts = '', 'ssh-known-hosts': known = '' } = await lab.inputs(HOSTS, VERSION)
  const four = { hosts, 'ssh-known-hosts': known, 'allow-even-members': 'true' }
  await cluster.underWrites(() => cluster.succeed('deploy', four))
  expect(await lab.on(4, '/usr/bin/etcd --version')).toContain(VERSION)
  await cluster.succeed('deploy', { ...four, hosts: `${hosts.trimEnd()} leave` })
})

test('plan warns that a restore needs root to own the data directory, and the restore works after the advised chown', async () => {
  const advice = /run (chown root \S+) and (chmod go-w [^\s;]+)/
  expect((await cluster.succeed('plan')).warnings.join()).toMatch(advice)
  await cluster.succeed('backup')
  const restore = { 'restore-from': 'latest', confirm: cluster.clusterId }
  const findings = findingsOf(await cluster.refusal('plan-restore', restore))
  expect(findings.map(({ kind }) => kind)).toEqual(Array(3).fill('unsafe-directory'))
  for (const host of [1, 2, 3]) await lab.on(host, advice.exec(findings[0]!.next)!.slice(1).join(' && '))
  await cluster.succeed('restore', restore)
  expect((await cluster.succeed('plan')).outputs['plan-kind']).toBe('none')
})

test('a missing etcdctl on an adopted member is reported, and the running member is not treated as down', async () => {
  const requested = { version: VERSION, 'etcd-args': '--max-txn-ops=256' }
  await lab.on(2, 'rm /usr/bin/etcdctl /opt/etcd-deploy/etcd/etcdctl')
  expect(findingsOf(await cluster.refusal('plan', requested))).toContainEqual(
    finding('program-missing', 'node2', 'to /usr/bin'),
  )
  const restore = await cluster.refusal('plan-restore', { 'restore-from': 'latest' })
  expect(kindsOf(restore)).toEqual(['program-missing'])
  await lab.on(2, 'cp /opt/etcd-deploy/etcd/.etcd/*/etcdctl /usr/bin/')
  await cluster.succeed('plan', requested)
})

test('a packaged etcd without configured URLs is backed up and upgraded once hosts lists it as localhost, as advised', async () => {
  const single = await adopt(lab, 'rpm')
  await single.stop()
  await lab.on(1, `sed -i '/_URLS=/d' /etc/etcd/etcd.conf; systemctl start etcd`)
  for (const operation of ['plan', 'health']) {
    const { failure } = await single.refusal(operation)
    expect(failure).toMatch(/as ADDRESS ssh=HOST.*etcd.service at http:\/\/localhost:2379/s)
  }
  const hosts = `localhost ssh=${lab.hosts[0]!.address}`
  expect((await single.succeed('plan', { hosts })).outputs['plan-kind']).toBe('none')
  await single.succeed('backup', { hosts })
  const { outputs } = await single.succeed('deploy', { hosts, version: VERSION, 'allow-downtime': 'true' })
  expect(outputs).toMatchObject({ healthy: 'true', version: VERSION })
})

test('the error for a member that advertises 0.0.0.0 explains what to set, and the member is found afterwards', async () => {
  const single = await adopt(lab, 'rpm')
  const { address } = lab.hosts[0]!
  const restartWith = (...lines: string[]) =>
    lab.on(1, `printf '%s\\n' ${lines.join(' ')} >>/etc/etcd/etcd.conf; systemctl restart etcd`)
  await restartWith(
    'ETCD_ADVERTISE_CLIENT_URLS=http://0.0.0.0:2379',
    'ETCD_LISTEN_PEER_URLS=http://0.0.0.0:2380',
  )
  expect((await single.refusal('health')).failure).toContain(
    'in advertise-client-urls and initial-advertise-peer-urls',
  )
  await restartWith(
    `ETCD_ADVERTISE_CLIENT_URLS=http://${address}:2379`,
    `ETCD_INITIAL_ADVERTISE_PEER_URLS=http://${address}:2380`,
  )
  expect((await single.succeed('deploy')).outputs['healthy']).toBe('true')
})
