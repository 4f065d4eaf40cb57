import { randomUUID } from 'node:crypto'
import { existsSync } from 'node:fs'
import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { beforeAll, describe, expect, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { run, type RunResult } from '../../../lab/runner.js'
import { adopt, type Adopted, hostLines } from '../support/adopted.js'
import { finding, findingsOf, kindsOf } from '../support/findings.js'
import { blankHosts, e2eLab, VERSION } from '../support/lab.js'
import { etcdctl } from '../support/roll-faults.js'
import { passed, shownLog } from '../support/shape.js'

type Texts = Readonly<Record<string, string>>

let lab: Lab
let tempDir: string
beforeAll(async () => {
  lab = await e2eLab()
  tempDir = await mkdtemp(join(tmpdir(), 'clients-'))
  return () => rm(tempDir, { recursive: true })
})

const nameless = (name: string): Texts => ({
  'client-certificates': `${name}=${tempDir}/${name} login=password`,
})

describe('a cluster whose members log in with their certificates', () => {
  let inputs: Texts
  const succeed = async (more: Texts): Promise<RunResult> => {
    const result = await run({ ...inputs, ...more })
    passed(result)
    return result
  }
  const fileOf = (client: string, file: string) => readFile(join(tempDir, client, file), 'utf8')
  const healthAtEndpoints = async (client: string): Promise<Texts> => ({
    ...Object.fromEntries(Object.entries(inputs).filter(([name]) => !/^(hosts|ssh-)/.test(name))),
    operation: 'health',
    endpoints: `https://${lab.hosts[0]!.address}:2379`,
    'client-cert': await fileOf(client, 'client.crt'),
    'client-key': await fileOf(client, 'client.key'),
  })

  beforeAll(async () => {
    await blankHosts(lab, [1])
    inputs = { ...(await lab.inputs([1], VERSION)), soak: '0s', 'allow-downtime': 'true' }
    await succeed({
      authentication: 'true',
      users: 'app: { read: [/app/, /secret/] }\nops: { root: true }',
      'client-certificates': `app=${tempDir}/app\nops=${tempDir}/ops`,
    })
  })

  test.each(['plan', 'deploy', 'health', 'endpoints'])(
    "%s refuses to issue a client certificate without a CN, which would get the members' identity at the gateway",
    async (operation) => {
      const base = operation === 'endpoints' ? await healthAtEndpoints('ops') : { ...inputs, operation }
      const result = await run({ ...base, ...nameless(operation) })
      expect(kindsOf(result), shownLog(result)).toEqual(['members-name-lent'])
      expect(existsSync(join(tempDir, operation))).toBe(false)
    },
  )

  test('health warns that it could not check a client certificate without a CN if its etcd user may not list users', async () => {
    const result = await run({ ...(await healthAtEndpoints('app')), ...nameless('unchecked') })
    passed(result)
    expect(result.warnings.join('\n')).toMatch(/could not check whether.*permission denied/)
  })

  test('an open watch survives its revoked permission until the restart that the plan advises', async () => {
    for (const file of ['client.crt', 'client.key'])
      await lab.on(1, `echo '${await fileOf('app', file)}' >/run/${file}`)
    const asApp = `${etcdctl(lab, 1)} --cert=/run/client.crt --key=/run/client.key`
    await lab.on(1, `systemd-run sh -c 'timeout 300 ${asApp} watch /secret/a >/run/watched 2>&1'`)
    const watchedAfter = (value: string) =>
      lab.on(1, `${etcdctl(lab, 1)} put /secret/a ${value} && cat /run/watched`)
    const patience = { timeout: 30_000, interval: 500 }
    await expect.poll(() => watchedAfter('allowed'), patience).toContain('allowed')
    const { warnings } = await succeed({ users: 'app: { read: /app/ }' })
    await expect.poll(() => watchedAfter('revoked'), patience).toContain('revoked')
    expect(warnings.join('\n')).toMatch(/revoked from app, but watches.*restart/)
    await succeed({ operation: 'restart' })
    await expect.poll(() => watchedAfter('restarted'), patience).toContain('canceled')
    expect(await watchedAfter('restarted')).not.toContain('restarted')
  })

  test('the log explains why the write probe uses etcdctl instead of the JSON gateway', async () => {
    const { log } = await succeed({ 'etcd-args': '--max-txn-ops=256' })
    expect(log).toMatch(
      /write probe uses etcdctl.*gateway rejects client certificates that have a common name/,
    )
  })

  test('refuses a new CN for the members until an etcd user has that name', async () => {
    const renamed = { 'certificate-subject': 'CN=etcd-prod' }
    expect(kindsOf(await run({ ...inputs, ...renamed, operation: 'plan' }))).toEqual([
      'new-name-without-root',
    ])
    await succeed({ users: 'etcd-prod: { root: true }' })
    await succeed(renamed)
  })

  test("a client certificate without a CN is issued once the members' etcd user is deleted as advised", async () => {
    const password = randomUUID()
    await succeed({ users: 'admin: { root: true, login: password }', 'user-passwords': `admin=${password}` })
    const asked = { ...nameless('patroni'), 'etcd-user': 'admin', 'etcd-password': password }
    const { outputs } = await run({ ...inputs, ...asked, operation: 'health' })
    const [, user] = /delete (\S+) with etcdctl user delete/.exec(outputs['failure'] ?? '') ?? []
    await lab.on(1, `${etcdctl(lab, 1)} user delete ${user}`)
    for (const operation of ['health', 'deploy']) await succeed({ ...asked, operation })
    expect(await fileOf('patroni', 'client.crt')).toContain('BEGIN CERTIFICATE')
  })
})

describe('an existing cluster without a metrics port, whose JWT key is set in a variable', () => {
  const KEY = '/etc/etcd-jwt.key'
  const writeKey = (host: number) => lab.on(host, `echo test-key >${KEY} && chmod 644 ${KEY}`)
  let cluster: Adopted

  beforeAll(async () => {
    await blankHosts(lab, [2, 3])
    cluster = await adopt(lab, 'kubespray', [1])
    await cluster.stop()
    await writeKey(1)
    await lab.on(1, `echo ETCD_AUTH_TOKEN=jwt,priv-key=${KEY},sign-method=HS256 >>/etc/etcd.env`)
    await cluster.start()
    await cluster.succeed('deploy', { authentication: 'true' })
  })

  test('a certificate without a CN is refused, even if the members restart first', async () => {
    const restart = { 'etcd-args': '--max-txn-ops=256', 'allow-downtime': 'true' }
    expect(kindsOf(await cluster.refusal('plan', { ...nameless('a'), ...restart }))).toEqual([
      'members-name-lent',
    ])
    expect(kindsOf(await cluster.refusal('health', nameless('a')))).toEqual(['members-name-lent'])
  })

  test('the plan for a new user reports that all tokens become invalid', async () => {
    const { log } = await cluster.succeed('plan', { users: 'monitor: { read: /a/ }' })
    expect(log).toMatch(/clients will notice: .*tokens of all users/)
  })

  test('a new member is refused until its host has the key', async () => {
    const grown = { hosts: hostLines(lab, 'kubespray', [1, 2, 3]), 'allow-downtime': 'true' }
    await writeKey(2)
    expect(findingsOf(await cluster.refusal('plan', grown))).toEqual([
      finding('prerequisite-missing', undefined, KEY),
    ])
    await writeKey(3)
    await cluster.succeed('deploy', grown)
  })
})
