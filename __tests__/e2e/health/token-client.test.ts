/** Compares the gRPC client with etcdctl, on a real etcd on loopback. */
import { join } from 'node:path'
import { expect, test } from 'vitest'
import type { RunEtcdctl } from '../../../src/etcd/api/etcdctl.js'
import { SLOW_LOGIN_ADVICE } from '../../../src/health/advice.js'
import { evaluateAnswers } from '../../../src/health/evaluate.js'
import { ALARMS, queryEndpoint, HEALTH, MEMBERS, STATUS } from '../../../src/observe/query.js'
import { probeHealth } from '../../../src/observe/health/probe.js'
import { tokenClient } from '../../../src/observe/token-client.js'
import { runLocalEtcdctl } from '../../../src/runner/etcdctl.js'
import { longUnless } from '../../long.js'
import { LATEST, OLD, VERSION } from '../support/lab.js'
import { loopbackEtcd } from '../support/loopback-etcd.js'

const PASSWORD = 'é'.repeat(20)
const noFallback: RunEtcdctl = () => Promise.reject(new Error('etcdctl was started'))

const startEtcd = async (version: string, ...flags: readonly string[]) => {
  const { binaries, endpoint } = await loopbackEtcd(version, flags)
  const run: RunEtcdctl = ([, ...words], ms) => runLocalEtcdctl([join(binaries, 'etcdctl'), ...words], ms)
  const etcdctl = (line: string) =>
    run(
      ['', `--endpoints=${endpoint}`, '--command-timeout=60s', '--dial-timeout=60s', ...line.split(' ')],
      90_000,
    )
  const access = { endpoint }
  return {
    endpoint,
    etcdctl,
    byEtcdctl: { run, access },
    as: (user: string, password = PASSWORD) => ({
      run: noFallback,
      access,
      client: tokenClient(endpoint, {}, { user, password: () => password }),
    }),
    enableAuthentication: async () => {
      for (const line of [`user add root:${PASSWORD}`, 'user grant-role root root', 'auth enable'])
        expect(await etcdctl(line)).toMatchObject({ code: 0 })
    },
  }
}

for (const version of [OLD, VERSION, ...LATEST]) {
  test(
    `the gRPC client gets the same answers as etcdctl ${version}`,
    longUnless(version === VERSION),
    async () => {
      const { as, byEtcdctl, etcdctl } = await startEtcd(version, '--quota-backend-bytes=1')
      await etcdctl('put raises NOSPACE')
      const route = as('root')
      expect(await queryEndpoint(route, HEALTH)).toMatchObject({
        value: { error: 'Active Alarm(s): NOSPACE' },
      })
      // The alarm list only replaces a status that is denied, which etcd 3.4 never does.
      for (const question of [MEMBERS, ...(version === OLD ? [] : [ALARMS]), STATUS]) {
        const expected = await queryEndpoint<unknown>(byEtcdctl, question)
        expect(await queryEndpoint<unknown>(route, question)).toEqual({ ...expected, ok: true })
      }
    },
  )

  test(`the gRPC client logs in to etcd ${version}`, longUnless(version === VERSION), async () => {
    const { as, etcdctl, enableAuthentication } = await startEtcd(version, '--bcrypt-cost=4')
    await etcdctl(`user add monitor:${PASSWORD}`)
    await enableAuthentication()
    const [root, healthy] = [as('root'), { value: { healthy: true } }]
    expect(await queryEndpoint(root, HEALTH)).toMatchObject(healthy)
    expect(await queryEndpoint(as('monitor'), HEALTH)).toMatchObject(healthy)
    expect(JSON.stringify(await queryEndpoint(as('root', 'wrong'), HEALTH))).toContain(
      'invalid user ID or password',
    )
    // This invalidates all tokens.
    for (const line of [`--user=root:${PASSWORD} auth disable`, 'auth enable'])
      expect(await etcdctl(line)).toMatchObject({ code: 0 })
    expect(await queryEndpoint(root, MEMBERS)).toMatchObject({ ok: true })
  })
}

test('health reports a login that takes longer than the timeout', async () => {
  const { as, endpoint, enableAuthentication } = await startEtcd(VERSION, '--bcrypt-cost=15')
  await enableAuthentication()
  const endpoints = [{ endpoint, name: '', client: as('root').client }]
  const answers = await probeHealth({ endpoints, etcdctls: [noFallback], commandTimeoutMs: 700 })
  const { findings } = evaluateAnswers(answers, {
    members: undefined,
    maxLatencyMs: undefined,
    clusterId: '',
  })
  expect(findings[0]).toMatchObject({ kind: 'down', next: SLOW_LOGIN_ADVICE })
})

for (const version of [OLD, VERSION]) {
  test(`health recognizes an untrusted certificate with etcdctl ${version}`, async () => {
    const urls = ['listen', 'advertise'].map((name) => `--${name}-client-urls=https://127.0.0.1:0`)
    const etcd = await startEtcd(version, '--auto-tls', ...urls)
    const endpoint = etcd.endpoint.replace('http:', 'https:')
    const answers = await probeHealth({
      endpoints: [{ endpoint, name: '', client: tokenClient(endpoint, {}) }],
      etcdctls: [etcd.byEtcdctl.run],
    })
    const expected = { members: undefined, maxLatencyMs: undefined, clusterId: '' }
    expect(evaluateAnswers(answers, expected).findings).toMatchObject([{ kind: 'tls' }])
  })
}
