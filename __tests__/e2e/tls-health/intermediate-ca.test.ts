/** A cluster whose `ca-cert` is an intermediate CA without its root, as a company PKI provides it. */
import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { afterAll, beforeAll, expect } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { run, type RunResult } from '../../../lab/runner.js'
import { fileWith, makeCa, removeFiles } from '../../pki/openssl.js'
import { describedCluster, type OwnCluster, release } from '../smoke/own-cluster.js'
import { approving, HOSTS, onAll, thrice } from '../smoke/runs.js'
import { servedCertificates } from '../smoke/served.js'
import { inLongRuns, story } from '../smoke/story.js'
import { outsideClient } from '../support/running-cluster.js'
import { blankHosts, e2eLab, VERSION } from '../support/lab.js'
import { FROM } from '../support/roll-faults.js'
import { passed, succeeded } from '../support/shape.js'

const root = makeCa({ subject: '/CN=root' })
const intermediate = makeCa({ subject: '/CN=one', issuer: root, days: 500 })

let lab: Lab
let tempDir: string
let cluster: OwnCluster

beforeAll(async () => {
  tempDir = await mkdtemp(join(tmpdir(), 'etcd-deploy-intermediate-'))
  const blank = await e2eLab(HOSTS.length)
  await blankHosts(blank, HOSTS)
  const { certPem, keyPem } = intermediate
  lab = { ...blank, ca: { ...blank.ca, certFile: fileWith(certPem), keyFile: fileWith(keyPem) } }
  const inputs = { ...(await lab.inputs(HOSTS, FROM)), 'ca-cert': certPem, 'ca-key': keyPem }
  const { cert, key } = await outsideClient(lab)
  cluster = describedCluster(lab, tempDir, inputs, { ca: root.certPem, cert: cert + certPem, key })
})
afterAll(async () => {
  removeFiles()
  await rm(tempDir, { recursive: true, force: true })
})

/** A failed TLS connection does not fail a write probe: it falls back to etcdctl. */
const expectDirectProbes = (result: RunResult): void => {
  passed(result)
  expect(JSON.stringify(result.report)).toContain('"method":"gateway"')
  expect(JSON.stringify(result.report)).not.toContain('"method":"etcdctl"')
}

const step = story()
const longStep = inLongRuns(step)

step('deploy bootstraps three members that trust only the intermediate', async () => {
  const result = await cluster.go('deploy', { 'certificate-days': '40', 'commit-probe': '3' })
  expectDirectProbes(result)
  expect(Number(result.outputs['certificate-days-left'])).toBeLessThanOrEqual(40)
  expect(await onAll(lab, 'cat /etc/kubernetes/ssl/ca.pem')).toEqual(thrice(intermediate.certPem.trim()))
})

step('certificates are renewed without a restart', async () => {
  const pids = () => onAll(lab, 'systemctl show -P MainPID etcd')
  const before = await pids()
  const result = await cluster.underWrites(() =>
    cluster.go('deploy', { 'renew-before': '60d', 'certificate-days': '900' }),
  )
  passed(result)
  expect(result.outputs['certificate-days-left']).toBe('499')
  expect(await pids()).toEqual(before)
})

step("ca-sign-command renews certificates too, and their expiry is capped by the CA's", async () => {
  cluster.edit({ 'certificate-sans': 'etcd.example.com' })
  const command = `openssl x509 -req -CA ${lab.ca.certFile} -CAkey ${lab.ca.keyFile} -set_serial 0x$(openssl rand -hex 16) -days 900 -copy_extensions copyall`
  const result = await cluster.underWrites(() =>
    cluster.go('deploy', { 'ca-key': '', 'ca-sign-command': command }),
  )
  passed(result)
  expect(result.outputs['certificate-days-left']).toBe('499')
  for (const { subjectAltName } of await servedCertificates(cluster.addresses, cluster.client))
    expect(subjectAltName).toContain('DNS:etcd.example.com')
})

step('an approved upgrade loses no write', async () => {
  cluster.edit(release(lab, VERSION))
  const plan = succeeded(await cluster.go('plan'))
  const result = await cluster.underWrites(() => cluster.go('deploy', approving(plan)))
  passed(result)
  expect(result.log).not.toContain('write probe uses etcdctl')
  expect((await cluster.statuses()).map(({ version }) => version)).toEqual(thrice(VERSION))
})

step('an issued client certificate works for health and backup through endpoints', async () => {
  passed(await cluster.go('health', { 'client-certificates': `monitor=${tempDir}/monitor` }))
  const read = (name: string) => readFile(join(tempDir, 'monitor', name), 'utf8')
  const inputs = {
    ...release(lab, VERSION),
    endpoints: cluster.addresses.map((address) => `https://${address}:2379`).join('\n'),
    'ca-cert': await read('ca.crt'),
    'client-cert': await read('client.crt'),
    'client-key': await read('client.key'),
  }
  const health = await run({ ...inputs, operation: 'health', 'commit-probe': '3' }, cluster.options)
  expectDirectProbes(health)
  expect(health.outputs['certificate-days-left']).toBe('499')
  succeeded(
    await run(
      { ...inputs, operation: 'backup', 'snapshot-download': join(tempDir, 'copies') },
      cluster.options,
    ),
  )
})

step('a backup is restored with every write up to its revision', async () => {
  const { outputs } = succeeded(await cluster.underWrites(() => cluster.go('backup')))
  const confirm = BigInt((await cluster.statuses())[0]!.header.cluster_id).toString(16)
  passed(await cluster.go('restore', { 'restore-from': basename(outputs['snapshot']!), confirm }))
  await cluster.expectRewoundTo(BigInt(outputs['snapshot-revision']!))
  passed(await cluster.underWrites(() => cluster.go('health')))
})

longStep('a rotation to a sibling CA locks old clients out only if ca-cert omits the root', async () => {
  const { certPem, keyPem } = makeCa({ subject: '/CN=two', issuer: root })
  cluster.edit({ 'ca-key': keyPem, 'ca-rotation': 'finish' })
  const { log } = succeeded(await cluster.go('deploy', { 'ca-cert': certPem + root.certPem }))
  expect(log).toContain('removing CN=one does not lock out its clients')
  expect(log).not.toContain('are rejected')
  expect(await cluster.statuses()).toHaveLength(3)

  passed(await cluster.go('deploy', { 'ca-cert': certPem }))
  for (const host of HOSTS)
    await expect(cluster.ask(host, '/v3/maintenance/status')).rejects.toThrow(
      /alert|hang up|ECONNRESET|EPIPE/,
    )
})
