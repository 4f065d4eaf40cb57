import { randomUUID } from 'node:crypto'
import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { parse, stringify } from 'yaml'
import { openGates } from '../../../lab/gate.js'
import type { Lab } from '../../../lab/lab.js'
import { run, type RunResult } from '../../../lab/runner.js'
import { readPage } from '../../docs/markdown.js'
import { textOf } from '../../docs/pages.js'
import { adopt, type Adopted } from '../support/adopted.js'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { finding, findingsOf, kindsOf } from '../support/findings.js'
import { gatewayClient } from '../support/gateway-client.js'
import { disturbed, killing } from '../support/kill-at.js'
import { blankHosts, e2eLab, LATEST, newestIn, resetHosts, VERSION } from '../support/lab.js'
import { etcdctl } from '../support/roll-faults.js'
import { sampleSecrets } from '../support/secrets.js'
import { passed, shownLog } from '../support/shape.js'
import { authenticationIsOn, LEFT_OF_SWITCH, newPassword } from '../support/users.js'

type Texts = Readonly<Record<string, string>>

const LOGIN_CHECK = 'test the logins'
const KILLED_IN_LOGIN_CHECK = { command: LOGIN_CHECK, turn: 1, act: killing({ fate: 'drop' }) }

let lab: Lab
beforeAll(async () => {
  lab = await e2eLab()
})

const expectNothingLeft = () => expect.poll(() => lab.on(1, LEFT_OF_SWITCH), { timeout: 10_000 }).toBe('')

describe('users and authentication in a cluster that the action created', () => {
  const [password, nextPassword] = [newPassword(), newPassword()]
  const users = (prefixes: string) =>
    `app: { login: password, readwrite: [/app/], read: ${prefixes} }\nsystem:api: { write: /registry/, read: '*' }`
  const requested = { users: users('/shared/'), 'user-passwords': `app=${password}`, authentication: 'true' }
  const changed = { ...requested, users: users('[/other/, /é/]'), 'user-passwords': `app=${nextPassword}` }
  const login = { 'etcd-user': 'root', 'etcd-password': randomUUID() }
  const noLogin = { 'etcd-user': '', 'etcd-password': '' }
  const asRoot = () => `${etcdctl(lab, 1)} --dial-timeout=10s --user=root:${login['etcd-password']}`
  let cluster: RunningCluster
  let dir: string

  const succeed = async (more: Texts): Promise<RunResult> => {
    const result = await cluster.go(newestIn(lab), more)
    expect(result.exitCode, shownLog(result)).toBe(0)
    return result
  }
  /** Plans as a job does that has neither the CA's key nor the passwords. */
  const planBlind = async (more: Texts) =>
    (await succeed({ ...more, operation: 'plan', 'ca-key': '', 'user-passwords': '' })).outputs
  const isOn = () => authenticationIsOn(lab, etcdctl(lab, 1))
  const appWith = async (word: string) => {
    const [ca, cert, key] = await Promise.all(
      ['ca.crt', 'client.crt', 'client.key'].map((file) => readFile(join(dir, file))),
    )
    const urls = cluster.addresses.map((address) => `https://${address}:2379`)
    return gatewayClient({ name: 'app', password: word, urls, tls: { ca, cert, key } })
  }

  beforeAll(async () => {
    dir = await mkdtemp(join(tmpdir(), 'clients-'))
    const first = {
      users: requested.users,
      'user-passwords': 'app=not-yet',
      'client-certificates': `app=${dir}`,
    }
    cluster = await runningCluster(3, newestIn(lab), login)
    await succeed(first)
    return () => Promise.all([rm(dir, { recursive: true }), cluster.leave()])
  })

  test('one approved run restarts the members and enables authentication without failing a request, and the next changes nothing', async () => {
    const both = { ...requested, 'etcd-args': '--max-txn-ops=256' }
    const refused = await cluster.go(newestIn(lab), { ...requested, ...noLogin, operation: 'plan' })
    expect(kindsOf(refused), shownLog(refused)).toEqual(['members-name-lent'])
    const { 'plan-digest': digest = '' } = await planBlind(both)
    const app = await appWith(password)
    const { log } = await app.underWrites(() => succeed({ ...both, 'expect-plan': digest }))
    expect(log).toMatch(/locks out every client[^]*Clients connected now|Clients connected now[^]*locks out/)
    expect(log).toContain('logins and permissions are as declared on 3 members')
    expect(log).not.toMatch(/not tested|lends it that name|can be bypassed/)
    await expect(app.put('/shared/x')).rejects.toThrow('permission denied')
    await expectNothingLeft()
    const revision = () => lab.on(1, `${asRoot()} auth status`)
    const before = await revision()
    expect((await succeed(both)).outputs).toMatchObject({ changed: 'false', 'plan-kind': 'none' })
    expect(await revision()).toBe(before)
  })

  test('a plan made without the passwords can approve a deploy that changes a password and permissions', async () => {
    await succeed({ ...requested, 'etcd-args': '--max-txn-ops=256' })
    const asked = { ...changed, 'etcd-args': '--max-txn-ops=256' }
    const { 'plan-digest': digest = '' } = await planBlind(asked)
    await succeed({ ...asked, 'expect-plan': digest })
    const app = await appWith(nextPassword)
    expect(await app.keysIn('/other/')).toEqual([])
    await expect(app.keysIn('/shared/')).rejects.toThrow('permission denied')
    await expect((await appWith(password)).put('/app/x')).rejects.toThrow('invalid user ID or password')
    const blind = await planBlind(asked)
    expect(blind['plan-kind']).toBe('change')
    expect((await succeed({ ...asked, 'expect-plan': blind['plan-digest']! })).outputs['changed']).toBe(
      'false',
    )
    await expectNothingLeft()
  })

  test("a deploy warns if the members' CN has become an etcd user, whose permissions JSON gateway clients get", async () => {
    await lab.on(1, `${asRoot()} user add etcd --no-password && ${asRoot()} user grant-role etcd root`)
    const { log } = await succeed({ ...requested, 'etcd-args': '--max-txn-ops=256' })
    expect(log).toMatch(/lends it that name[^]*can be bypassed at the JSON gateway/)
    await lab.on(1, `${asRoot()} user delete etcd`)
  })

  test('a deploy disables authentication on request, and turns it off again if the login test fails after enabling it', async () => {
    const asked = { ...requested, 'etcd-args': '--max-txn-ops=256' }
    await succeed({ ...asked, authentication: 'false' })
    expect(await isOn()).toBe(false)
    const gates = await openGates(lab, [1, 2, 3])
    onTestFinished(() => gates.close())
    let widening: Promise<unknown> | undefined
    gates.decide(async ({ name }) => {
      const words = 'role grant-permission --prefix etcd-deploy:app readwrite /shared/'
      if (name === LOGIN_CHECK) await (widening ??= lab.on(1, `${asRoot()} ${words}`))
      return 'run' as const
    })
    const result = await cluster.go(newestIn(lab), asked)
    expect(kindsOf(result), shownLog(result)).toEqual(['login-failed'])
    expect(result.outputs['failure']).toMatch(
      /authentication is off again.*app, with its password, can write/s,
    )
    expect(await isOn()).toBe(false)
    await expectNothingLeft()
  })

  test('restarts members when the action logs in by certificate, with etcdctl as the write probe', async () => {
    await succeed({ ...noLogin, authentication: 'true', 'etcd-args': '--max-txn-ops=256' })
    const { log, outputs } = await succeed({ ...noLogin, 'etcd-args': '--max-txn-ops=512' })
    expect(log).toContain('write probe uses etcdctl')
    expect(outputs).toMatchObject({ 'max-write-gap-ms': expect.stringMatching(/^\d/), 'failed-writes': '0' })
  })
})

describe('enabling password authentication in an adopted plain HTTP cluster', () => {
  const [own, password] = [newPassword(), newPassword()]
  const requested = {
    users: 'app: { login: password, readwrite: /app/ }',
    'user-passwords': `app=${password}`,
    authentication: 'true',
    'etcd-user': 'root',
    'etcd-password': own,
  }
  let cluster: Adopted
  const isOn = () => authenticationIsOn(lab, `$(command -v etcdctl) --endpoints=${cluster.clientUrls[0]}`)
  const killInProof = async (more: Texts): Promise<RunResult> => {
    const gates = await openGates(lab, [1])
    const inputs = { ...cluster.inputs, ...requested, ...more }
    const result = await disturbed(gates, inputs, KILLED_IN_LOGIN_CHECK, {
      post: false,
      env: { RUNNER_DEBUG: '1' },
    })
    await gates.close()
    expect([result.signal, await isOn()], shownLog(result)).toEqual(['SIGKILL', true])
    return result
  }

  beforeAll(async () => {
    await blankHosts(lab, [2, 3])
    cluster = await adopt(lab, 'plain-http', [1])
    await cluster.stop()
    await lab.on(1, `echo 'enable-grpc-gateway: true' >>/etc/etcd/etcd.yaml`)
    await cluster.start()
  })

  test('is refused if the action has no password of its own', async () => {
    const refused = await cluster.refusal('plan', { users: 'api: { root: true }', authentication: 'true' })
    expect(findingsOf(refused)).toEqual([finding('no-login-of-action'), finding('certificates-name-nobody')])
  })

  test('is undone by the host after a killed run, and leaves no password in logs, files or process arguments', async () => {
    const sampler = sampleSecrets(lab, [1])
    onTestFinished(() => sampler.stop())
    const { log } = await killInProof({ 'health-timeout': '15s' })
    const onHost = await lab.on(
      1,
      'systemctl show "etcd-deploy-*"; journalctl --no-pager -o cat; ' +
        'find /var/lib/etcd-deploy /run/etcd-deploy* /run/systemd/transient -type f -exec cat {} +',
    )
    await sampler.stop()
    expect(onHost.includes('SubState=running')).toBe(true)
    // etcdctl gets the password of a login in its environment, which only root and etcd's user can read.
    const processes = [...sampler.seen.keys()].map((text) => text.replace(/ETCDCTL_PASSWORD=[^\0]*/, ''))
    const texts = [onHost, log.replace(/^::add-mask::.*$/gm, ''), ...processes]
    const secrets = [own, password].map((word) => word.slice(0, 16))
    expect(texts.filter((text) => secrets.some((secret) => text.includes(secret)))).toEqual([])
    await expect.poll(isOn, { timeout: 60_000, interval: 2000 }).toBe(false)
    await expectNothingLeft()
  })

  test('is undone at once by a deploy without credentials, after the run that enabled it was killed', async () => {
    await killInProof({ 'health-timeout': '1h' })
    expect((await cluster.succeed('deploy')).outputs).toMatchObject({ changed: 'true', healthy: 'true' })
    expect(await isOn()).toBe(false)
    await expectNothingLeft()
  })

  test('is finished by the next run after a kill, even if the rollback timer is gone', async () => {
    await killInProof({ 'health-timeout': '1h' })
    await lab.on(1, 'systemctl stop "etcd-deploy-authentication-*"')
    const app = gatewayClient({ name: 'app', password, urls: cluster.clientUrls, tls: {} })
    const { log, report, summary } = await cluster.succeed('deploy', requested)
    expect(log).toMatch(/authentication is off again[^]*logins and permissions are as declared/)
    expect(log).not.toContain('not tested')
    expect(JSON.stringify([report, summary])).not.toContain(password.slice(0, 16))
    expect((await app.underWrites(() => cluster.succeed('deploy', requested))).outputs['changed']).toBe(
      'false',
    )
    await expectNothingLeft()
    await cluster.succeed('deploy', { ...requested, authentication: 'false' })
  })
})

test('a cluster with plain HTTP gets TLS, users and authentication in one approved run', async () => {
  const cluster = await adopt(lab, 'plain-http', [1])
  const requested = {
    'ca-cert': cluster.ca.certificate,
    'ca-key': cluster.ca.key,
    'certificate-key': 'ecdsa-p256',
    'allow-downtime': 'true',
    tls: 'only',
    users: 'api: { readwrite: /registry/ }',
    authentication: 'true',
  }
  const { outputs } = await cluster.succeed('plan', { ...requested, 'ca-key': '' })
  const { log } = await cluster.succeed('deploy', { ...requested, 'expect-plan': outputs['plan-digest']! })
  expect(log).toContain('logins and permissions are as declared')
  expect((await cluster.succeed('plan', requested)).outputs['plan-kind']).toBe('none')
})

describe('a new cluster gets the users of docs/authentication.md in its first run', () => {
  const bootstrap = async (version: string): Promise<void> => {
    await resetHosts(lab, [1])
    const [example] = readPage(textOf('docs/authentication.md')).blocks
    const { users, authentication } = parse(example!.text) as { users: object; authentication: boolean }
    const requested = {
      users: stringify(users),
      authentication: String(authentication),
      'user-passwords': `patroni=${newPassword()}`,
    }
    const login = { 'etcd-user': 'root', 'etcd-password': newPassword() }
    const inputs = { ...(await lab.inputs([1], version)), ...requested, ...login }
    const { outputs } = await run({ ...inputs, operation: 'plan', 'ca-key': '' })
    const result = await run({ ...inputs, 'expect-plan': outputs['plan-digest']! })
    passed(result)
    expect(result.log).not.toMatch(/not tested|lends it that name/)
    expect(await authenticationIsOn(lab, etcdctl(lab, 1))).toBe(true)
    expect((await run(inputs)).outputs).toMatchObject({ changed: 'false', healthy: 'true' })
  }
  test(`with etcd ${VERSION}`, () => bootstrap(VERSION))
  test(`with etcd ${LATEST[2]}`, { tags: ['long'] }, () => bootstrap(LATEST[2]))
})

describe('authentication in adopted TLS clusters', { tags: ['long'] }, () => {
  test('is enabled for kubespray, where each member has its own CN', async () => {
    const cluster = await adopt(lab, 'kubespray')
    const requested = { users: 'api: { readwrite: /registry/ }', authentication: 'true' }
    expect((await cluster.refusal('deploy', { ...requested, 'ca-key': '' })).failure).toContain(
      'ca-key is empty',
    )
    await cluster.succeed('deploy', requested)
    expect((await cluster.succeed('plan', requested)).outputs['plan-kind']).toBe('none')
    await cluster.expectFilesUnchanged()
  })

  test('is enabled without --client-cert-auth, and a user that was added by hand keeps its role', async () => {
    const cluster = await adopt(lab, 'config-file', [1])
    await cluster.stop()
    await lab.on(1, `sed -i '/client-cert-auth/d; $a enable-grpc-gateway: true' /etc/etcd/prod.yml`)
    await cluster.start()
    const byHand = [
      'user add pg --no-password',
      'role add pg',
      'role grant-permission pg --prefix readwrite /pg/',
    ]
    for (const line of [...byHand, 'user grant-role pg pg']) await cluster.etcdctl(...line.split(' '))
    const requested = {
      users: 'pg: { login: password, readwrite: /pg/ }',
      'user-passwords': `pg=${newPassword()}`,
      authentication: 'true',
    }
    expect(kindsOf(await cluster.refusal('plan', requested))).toEqual(['no-login-of-action'])
    const login = { 'etcd-user': 'admin', 'etcd-password': newPassword() }
    expect((await cluster.succeed('deploy', { ...requested, ...login })).log).not.toContain('not tested')
    expect(await cluster.etcdctl(`--user=admin:${login['etcd-password']}`, 'role', 'list')).toBe('pg\n')
  })
})
