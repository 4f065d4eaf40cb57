import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { type Lab, mirrorDigests } from '../../../lab/lab.js'
import { quote } from '../../../lab/layouts/form.js'
import type { FormName } from '../../../lab/layouts/lay-out.js'
import { run, type RunResult } from '../../../lab/runner.js'
import { adopt, type Adopted } from '../support/adopted.js'
import { finding, findingsOf, kindsOf } from '../support/findings.js'
import { gatewayClient } from '../support/gateway-client.js'
import { initFor } from '../support/init.js'
import { blankHosts, e2eLab, LATEST, VERSION } from '../support/lab.js'
import { sampleSecrets } from '../support/secrets.js'
import { shownLog } from '../support/shape.js'

const HOSTS = [1, 2, 3, 4]
const PASSWORD = `it's: a $ecret "pass\\word"`
const LOGIN = { 'etcd-user': 'root', 'etcd-password': PASSWORD }
const APP = { name: 'app', password: 'that of the application' }

const ENABLE = [
  ['user', 'add', 'root', `--new-user-password=${PASSWORD}`],
  ['user', 'add', APP.name, `--new-user-password=${APP.password}`],
  ['role', 'add', 'app'],
  ['role', 'grant-permission', 'app', '--prefix=true', 'readwrite', '/app/'],
  ['user', 'grant-role', APP.name, 'app'],
  ['auth', 'enable'],
]

let lab: Lab
beforeAll(async () => {
  lab = await e2eLab(HOSTS.length)
})
afterAll(() => blankHosts(lab, HOSTS))

/** Returns the application as a client of the gateway, with the files that `client-certificates` wrote. */
const clientIn = async (dir: string, urls: readonly string[]) => {
  const read = (file: string) => readFile(join(dir, file))
  const tls = { ca: await read('ca.crt'), cert: await read('client.crt'), key: await read('client.key') }
  return gatewayClient({ ...APP, urls, tls })
}

/** As Pigsty has it: a trusted CA, the JSON gateway, and no `client-cert-auth`. */
const AS_PIGSTY = `sed -i '/client-cert-auth/d; $a enable-grpc-gateway: true' /etc/etcd/prod.yml`

describe.each<[string, FormName, string]>([
  ['TLS', 'config-file', AS_PIGSTY],
  ['plain HTTP', 'plain-http', `echo 'enable-grpc-gateway: true' >>/etc/etcd/etcd.yaml`],
])('an adopted cluster with password authentication over %s', (_, form, edit) => {
  let cluster: Adopted
  let app: ReturnType<typeof gatewayClient>
  let files: string

  beforeAll(async () => {
    await blankHosts(lab, [4])
    cluster = await adopt(lab, form)
    await cluster.stop()
    for (const host of [1, 2, 3]) await lab.on(host, edit)
    await cluster.start()
    for (const words of ENABLE) await cluster.etcdctl(...words)
    files = await cluster.fingerprint()
    const { clientUrls: urls, ca, client } = cluster
    app = gatewayClient({
      ...APP,
      urls,
      tls: { ca: ca.certificate, cert: client.certificate, key: client.key },
    })
  })

  const succeed = (operation: string, more = {}) => cluster.succeed(operation, { ...LOGIN, ...more })

  test.for(['health', 'plan', 'deploy', 'backup', 'defrag'])(
    '%s without a login advises setting etcd-user and etcd-password',
    async (operation) => {
      const refused = await cluster.refusal(operation)
      expect(kindsOf(refused)).toEqual(['authentication'])
      expect(refused.failure).toMatch(/cannot be checked.*set etcd-user and etcd-password/s)
      expect(refused.log).not.toMatch(/is unhealthy|with --client-cert-auth|waiting up to/)
    },
  )

  test.for(['health', 'plan'])('%s reports a wrong password', async (operation) => {
    const { failure } = await cluster.refusal(operation, { ...LOGIN, 'etcd-password': 'another one' })
    expect(failure).toMatch(/cannot be checked.*invalid user ID or password.*etcd-password its password/s)
  })

  test('the first plan is empty, and the password is in no argument list, log or report', async () => {
    const sampler = sampleSecrets(lab, [1, 2, 3])
    const results: RunResult[] = []
    try {
      results.push(await succeed('plan'), await succeed('health', { 'commit-probe': '3' }))
      results.push(
        await run({ ...cluster.inputs, ...LOGIN, operation: 'defrag' }, { env: { RUNNER_DEBUG: '1' } }),
      )
    } finally {
      await sampler.stop()
    }
    expect(results.map(({ exitCode }) => exitCode)).toEqual([0, 0, 0])
    expect(results[0]?.outputs['plan-kind']).toBe('none')
    const journals = await Promise.all([1, 2, 3].map((host) => lab.on(host, 'journalctl --no-pager -o cat')))
    const shown = results.map(({ log, summary, report, outputs }) =>
      JSON.stringify([log.replace(/^::add-mask::.*$/gm, ''), summary, report, outputs]),
    )
    // It is in the environment of etcdctl, which only root and etcd's user can read.
    const processes = [...sampler.seen.keys()].map((text) =>
      text.replace(`ETCDCTL_PASSWORD=${PASSWORD}\0`, ''),
    )
    expect([...journals, ...shown, ...processes].filter((text) => text.includes('a $ecret'))).toEqual([])
  })

  test('init writes a workflow that takes the password from a secret', async () => {
    const init = (env: object) => initFor(lab, cluster.inputs['hosts'], env)
    await expect(init({})).rejects.toThrow('set etcd-user and etcd-password')
    const { steps, file, workflow } = await init({
      ETCD_DEPLOY_ETCD_USER: 'root',
      ETCD_DEPLOY_ETCD_PASSWORD: PASSWORD,
    })
    expect(steps).toContain('gh secret set ETCD_PASSWORD')
    expect(file).toContain('etcd-user: root\n')
    for (const text of [file, steps]) expect(text).not.toContain(PASSWORD)
    expect(workflow).toContain('etcd-password: ${{ secrets.ETCD_PASSWORD }}')
  })

  test('health works from the runner', async () => {
    const { ca, client, clientUrls } = cluster
    const pair = { 'ca-cert': ca.certificate, 'client-cert': client.certificate, 'client-key': client.key }
    const { 'download-base-url': url = '', 'archive-sha256': digests = '' } = cluster.inputs
    const release = { version: VERSION, 'download-base-url': url, 'archive-sha256': digests }
    const result = await run({
      ...pair,
      ...release,
      ...LOGIN,
      operation: 'health',
      endpoints: clientUrls.join('\n'),
      'commit-probe': '3',
    })
    expect(result.outputs['healthy'], shownLog(result)).toBe('true')
  })

  test('an upgrade, a new setting and a new member fail no request of a JSON gateway client', async () => {
    const requested = { version: VERSION, 'etcd-args': '--max-txn-ops=256' }
    const { outputs } = await app.underWrites(() => succeed('deploy', requested))
    expect(outputs).toMatchObject({
      healthy: 'true',
      version: VERSION,
      'max-write-gap-ms': expect.stringMatching(/^\d+$/),
    })
    const { hosts = '', 'ssh-known-hosts': known = '' } = await lab.inputs(HOSTS, VERSION)
    const four = { ...requested, hosts, 'ssh-known-hosts': known, 'allow-even-members': 'true' }
    await app.underWrites(() => succeed('deploy', four))
    await app.underWrites(() => succeed('deploy', { ...four, hosts: `${hosts.trimEnd()} leave` }))
    expect((await succeed('plan', requested)).outputs['plan-kind']).toBe('none')
  })

  test('restore-keys and restore work, and restore needs the password that was valid when the snapshot was taken', async () => {
    await app.put('/app/kept/1')
    await succeed('backup', { 'snapshot-verify': 'restore' })
    await app.remove('/app/kept/1')
    await succeed('restore-keys', {
      'restore-from': 'latest',
      'restore-keys': '/app/kept/',
      confirm: cluster.clusterId,
    })
    expect(await app.keysIn('/app/kept/')).toEqual(['/app/kept/1'])
    await app.put('/app/kept/2')
    const whole = { 'restore-from': 'latest', confirm: cluster.clusterId }
    for (const login of [{}, { ...LOGIN, 'etcd-password': 'another one' }]) {
      const refused = await cluster.refusal('restore', { ...whole, ...login })
      expect(findingsOf(refused)).toEqual([
        finding('authentication', undefined, 'when the snapshot was taken'),
      ])
    }
    await succeed('restore', whole)
    expect(await app.keysIn('/app/kept/')).toEqual(['/app/kept/1'])
  })

  test('the files of the tool that installed the cluster stay unchanged', async () => {
    expect(await cluster.fingerprint()).toBe(files)
  })
})

describe('passwords in a cluster that the action created, whose member certificates match no etcd user', () => {
  let inputs: Record<string, string>
  let dir: string
  let urls: string[]
  let clusterId: string | undefined

  const runTo = async (exitCode: number, more: object = {}) => {
    const result = await run({ ...inputs, ...more })
    expect(result.exitCode, shownLog(result)).toBe(exitCode)
    return result
  }
  const clientOf = (name: string) => clientIn(join(dir, name), urls)

  beforeAll(async () => {
    await blankHosts(lab, HOSTS)
    dir = await mkdtemp(join(tmpdir(), 'clients-'))
    urls = lab.hosts.slice(0, 3).map(({ address }) => `https://${address}:2379`)
    // A login does no harm while authentication is off.
    inputs = { ...(await lab.inputs([1, 2, 3], VERSION)), ...LOGIN, soak: '0s' }
    const clients = `named=${dir}/named\napp=${dir}/app login=password`
    clusterId = (await runTo(0, { 'client-certificates': clients })).outputs['cluster-id']
    const pki = '/etc/kubernetes/ssl'
    const etcdctl = `/opt/kube/bin/etcdctl --endpoints=${urls[0]} --cacert=${pki}/ca.pem --cert=${pki}/etcd.pem --key=${pki}/etcd-key.pem`
    for (const words of ENABLE) await lab.on(1, `${etcdctl} ${words.map(quote).join(' ')}`)
    return () => rm(dir, { recursive: true })
  })

  test('the gateway accepts a certificate without a CN, also during a rolling restart', async () => {
    await expect((await clientOf('named')).put('/app/x')).rejects.toThrow('CommonName')
    const app = await clientOf('app')
    const { log } = await app.underWrites(() => runTo(0, { 'etcd-args': '--max-txn-ops=256' }))
    expect(log).not.toMatch(/write probe uses etcdctl|No write probe/)
  })

  test('rebuilds the cluster after quorum loss, although logins need a quorum', async () => {
    const { outputs } = await runTo(0, { operation: 'health' })
    const app = await clientOf('app')
    await app.put('/app/before/1')
    for (const host of [2, 3]) await lab.on(host, 'systemctl stop etcd; rm -r /var/lib/etcd/member')
    expect(kindsOf(await runTo(1, { operation: 'plan' }))).toContain('option-force-new-cluster')
    await runTo(0, { 'force-new-cluster': `etcd-${lab.hosts[0]!.address}`, confirm: outputs['cluster-id'] })
    expect(await app.keysIn('/app/before/')).toEqual(['/app/before/1'])
  })

  test('upgrades to etcd 3.6, and then replaces a member', { tags: ['long'] }, async () => {
    const newer = { version: LATEST[1], 'archive-sha256': mirrorDigests(lab) }
    const app = await clientOf('app')
    await app.underWrites(() => runTo(0, newer))
    await lab.on(3, 'systemctl stop etcd; rm -r /var/lib/etcd/member')
    await app.underWrites(() => runTo(0, newer))
  })

  test('refuses a restore without the password, and restores with the advised certificate-subject', async () => {
    const app = await clientOf('app')
    await app.put('/app/saved/1')
    const asItRuns = { version: '', 'archive-sha256': '' }
    await runTo(0, { ...asItRuns, operation: 'backup' })
    await app.put('/app/saved/2')
    const restore = {
      ...asItRuns,
      operation: 'restore',
      'restore-from': 'latest',
      confirm: clusterId,
      'etcd-user': '',
      'etcd-password': '',
    }
    expect(findingsOf(await runTo(1, restore))).toEqual([
      finding('authentication', undefined, 'set certificate-subject: CN=root'),
    ])
    await runTo(0, { ...restore, 'certificate-subject': 'CN=root' })
    expect(await app.keysIn('/app/saved/')).toEqual(['/app/saved/1'])
  })
})

test('layout: own is refused while it would lock out password clients, which keep access after the advised changes', async () => {
  const cluster = await adopt(lab, 'config-file', [1])
  const restartAfter = async (edit: string) => {
    await cluster.stop()
    await lab.on(1, edit)
    await cluster.start()
  }
  await restartAfter(AS_PIGSTY)
  for (const words of ENABLE) await cluster.etcdctl(...words)
  const own = { ...LOGIN, layout: 'own', 'allow-downtime': 'true' }
  expect(findingsOf(await cluster.refusal('plan', own))).toEqual([
    finding('layout-locks-clients-out', 'db-1', 'login=password in client-certificates'),
  ])
  const dir = await mkdtemp(join(tmpdir(), 'clients-'))
  onTestFinished(() => rm(dir, { recursive: true }))
  await cluster.succeed('health', { ...LOGIN, 'client-certificates': `app=${dir}/app login=password` })
  const withNames = { ...LOGIN, 'etcd-args': '--client-cert-auth=true', 'allow-downtime': 'true' }
  expect((await cluster.succeed('deploy', withNames)).warnings.join()).toContain('gRPC client')
  await cluster.succeed('deploy', own)
  const app = await clientIn(join(dir, 'app'), cluster.clientUrls)
  await app.put('/app/kept/1')
  expect(await app.keysIn('/app/kept/')).toEqual(['/app/kept/1'])
})

test('health from the runner needs only a password if etcd requires no client certificate', async () => {
  const cluster = await adopt(lab, 'config-file', [1])
  await cluster.stop()
  await lab.on(1, `sed -i '/client-cert-auth/d; /trusted-ca-file/d' /etc/etcd/prod.yml`)
  await cluster.start()
  for (const words of ENABLE) await cluster.etcdctl(...words)
  const noSsh = Object.entries(cluster.inputs).filter(([name]) => !/^(hosts|ssh-|ca-key)/.test(name))
  const endpoints = cluster.clientUrls.join()
  const result = await run({
    ...Object.fromEntries(noSsh),
    ...LOGIN,
    version: VERSION,
    operation: 'health',
    endpoints,
    'commit-probe': '3',
  })
  expect(result.outputs['healthy'], shownLog(result)).toBe('true')
})
