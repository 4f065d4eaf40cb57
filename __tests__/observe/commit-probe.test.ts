import { once } from 'node:events'
import { Agent, createServer, type Server } from 'node:http'
import { type AddressInfo, createServer as createTcpServer } from 'node:net'
import * as fc from 'fast-check'
import { afterEach, describe, expect, it } from 'vitest'
import type { EtcdctlResult } from '../../src/etcd/api/etcdctl.js'
import { measureCommitLatency, type CommitProbe } from '../../src/observe/health/commit-probe.js'
import { percentilesOf } from '../../src/observe/health/percentiles.js'
import { connectToEndpoint } from '../../src/runner/endpoint-connection.js'

const cleanups: (() => void)[] = []
afterEach(() => cleanups.splice(0).forEach((cleanup) => cleanup()))

interface Call {
  readonly path: string
  readonly token: string | undefined
  readonly body: Record<string, string>
}

/** A stub of a member's JSON gateway. `answer` can override the status and body of a call. */
const gateway = async (
  answer: (call: Call, index: number) => readonly [number, object] | undefined = () => undefined,
) => {
  const calls: Call[] = []
  let connections = 0
  const server: Server = createServer((request, response) => {
    let text = ''
    request.on('data', (piece: Buffer) => (text += piece.toString()))
    request.on('end', () => {
      if (request.url === '/version') return void response.end('{}')
      const call = {
        path: request.url ?? '',
        token: request.headers.authorization,
        body: JSON.parse(text) as Record<string, string>,
      }
      const granted = call.path === '/v3/lease/grant' ? { ID: '7587848943239473923', TTL: '60' } : {}
      const [status, body] = answer(call, calls.push(call) - 1) ?? [200, granted]
      response.writeHead(status, { 'Content-Type': 'application/json' }).end(JSON.stringify(body))
    })
  })
  server.on('connection', () => connections++)
  server.listen(0, '127.0.0.1')
  await once(server, 'listening')
  cleanups.push(() => server.close())
  const endpoint = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  return { endpoint, calls, connections: () => connections }
}

/** A stub etcdctl that records its arguments, and optionally fails. */
const etcdctl = (fails = false) => {
  const words: string[][] = []
  const run = (argv: readonly string[]): Promise<EtcdctlResult> => {
    words.push(argv.filter((word) => !word.startsWith('--')).slice(1))
    if (fails) return Promise.resolve({ code: 1, stdout: '', stderr: 'Error: etcdserver: no leader\n' })
    const stdout = argv.includes('grant') ? '{"header":{},"id":7587848943239473923,"ttl":60}' : '{}'
    return Promise.resolve({ code: 0, stdout, stderr: '' })
  }
  const access = { etcdctl: '/bin/etcdctl', endpoint: 'e', caFile: 'ca', certFile: 'c', keyFile: 'k' }
  return { words, fallback: { run, access } }
}

const probe = (endpoint: string, more: Partial<CommitProbe> = {}): CommitProbe => ({
  endpoint,
  name: 'etcd-1',
  count: 5,
  gateway: { agent: new Agent({ keepAlive: true }), connect: () => connectToEndpoint(endpoint, {}) },
  fallback: etcdctl().fallback,
  ...more,
})

describe('measuring commit latency', () => {
  it('writes leased keys over one persistent connection, and revokes the lease', async () => {
    const { endpoint, calls, connections } = await gateway()
    const found = await measureCommitLatency(probe(endpoint))
    expect(found).toMatchObject({ endpoint, method: 'gateway', reason: '' })
    expect(found.p50).toBeGreaterThan(0)
    expect(found.p50).toBeLessThanOrEqual(found.p99)
    expect(found.p99).toBeLessThanOrEqual(found.max)
    expect(calls.map(({ path }) => path)).toEqual([
      '/v3/lease/grant',
      ...Array.from({ length: 5 }, () => '/v3/kv/put'),
      '/v3/lease/revoke',
    ])
    // The lease uses a separate connection.
    expect(connections()).toBe(2)
    const puts = calls.slice(1, 6).map(({ body }) => body)
    expect(new Set(puts.map(({ lease }) => lease))).toEqual(new Set(['7587848943239473923']))
    const keys = puts.map(({ key = '' }) => Buffer.from(key, 'base64').toString())
    expect(keys.every((key) => /^etcd-deploy\/probe\/[0-9a-f]{16}\/\d$/.test(key))).toBe(true)
    expect(calls.at(-1)?.body).toEqual({ ID: '7587848943239473923' })
  })

  it.each([
    ['is disabled', [404, {}], /disabled/],
    ['refuses (3.5)', [503, { error: 'tls: bad certificate', message: 'x' }], /^tls: bad certificate$/],
    ['refuses (3.6)', [403, { message: 'permission denied', code: 7 }], /^permission denied$/],
    ['returns no lease', [200, { hello: 1 }], /names no lease/],
  ] as const)('falls back to etcdctl if the gateway %s', async (_name, reply, reason) => {
    const { endpoint } = await gateway(() => reply)
    const { words, fallback } = etcdctl()
    const found = await measureCommitLatency(probe(endpoint, { fallback, count: 2 }))
    expect(found).toMatchObject({ method: 'etcdctl', isUpperBound: true })
    expect(found.reason).toMatch(reason)
    expect(words.map(([first, second]) => `${first} ${second}`)).toEqual([
      'lease grant',
      expect.stringMatching(/^put etcd-deploy/),
      expect.stringMatching(/^put etcd-deploy/),
      'lease revoke',
    ])
    expect(words.at(-1)?.at(-1)).toBe(7587848943239473923n.toString(16))
  })

  it('falls back to etcdctl if the gateway is unreachable or there is no client certificate', async () => {
    const holder = createTcpServer().listen(0, '127.0.0.1')
    await once(holder, 'listening')
    const endpoint = `http://127.0.0.1:${(holder.address() as AddressInfo).port}`
    await new Promise((done) => holder.close(done))
    const { method, reason } = await measureCommitLatency(probe(endpoint))
    expect([method, /ECONNREFUSED/.test(reason)]).toEqual(['etcdctl', true])
    expect(await measureCommitLatency(probe(endpoint, { gateway: undefined }))).toMatchObject({
      method: 'etcdctl',
      reason: 'this machine has no client certificate that every member accepts',
    })
  })

  it('reports the time that the host measured, and an upper bound if it cannot measure', async () => {
    const timedAs = (ms: number | undefined) =>
      measureCommitLatency(
        probe('e', {
          gateway: undefined,
          fallback: { ...etcdctl().fallback, timeWrite: () => Promise.resolve(ms) },
        }),
      )
    expect(await timedAs(3)).toMatchObject({ p50: 3, max: 3, isUpperBound: false })
    expect(await timedAs(undefined)).toMatchObject({ isUpperBound: true })
  })

  it('logs in once, and sends the token with every timed write', async () => {
    const { endpoint, calls } = await gateway(({ path, token }) => {
      if (path === '/v3/auth/authenticate') return [200, { token: 'abc.1' }]
      return path === '/v3/kv/put' && token !== 'abc.1'
        ? [400, { message: 'etcdserver: user name is empty' }]
        : undefined
    })
    await measureCommitLatency(
      probe(endpoint, { count: 20, login: { user: 'root', password: () => 'secret' } }),
    )
    expect(calls.filter(({ path }) => path === '/v3/auth/authenticate')).toHaveLength(1)
    expect(new Set(calls.flatMap(({ body }) => body['key'] ?? [])).size).toBe(20)
  })

  it('fails if a write fails, and still revokes the lease', async () => {
    const noSpace = [500, { message: 'etcdserver: mvcc: database space exceeded' }] as const
    const { endpoint, calls } = await gateway(({ path }, index) =>
      path === '/v3/kv/put' && index > 2 ? noSpace : undefined,
    )
    await expect(measureCommitLatency(probe(endpoint))).rejects.toThrow(
      /cannot write a key: etcdserver: mvcc: database space exceeded; the keys written so far expire/,
    )
    expect(calls.at(-1)?.path).toBe('/v3/lease/revoke')
  })

  it.each(['etcdserver: permission denied', 'permission denied'])(
    'names the key prefix that the user must write after "%s"',
    async (message) => {
      const { endpoint } = await gateway(({ path }) =>
        path === '/v3/kv/put' ? [403, { message }] : undefined,
      )
      await expect(measureCommitLatency(probe(endpoint))).rejects.toThrow(
        'permission to write keys with the prefix etcd-deploy/probe/',
      )
    },
  )

  it("fails with etcdctl's error if both methods fail", async () => {
    const { endpoint } = await gateway(() => [404, {}])
    await expect(measureCommitLatency(probe(endpoint, { fallback: etcdctl(true).fallback }))).rejects.toThrow(
      /cannot write a key: etcdserver: no leader/,
    )
  })
})

describe('latency percentiles', () => {
  const upTo = (count: number): number[] => Array.from({ length: count }, (_, index) => index + 1)

  it.each([
    ['one sample', [7], { p50: 7, p99: 7, max: 7 }],
    ['two samples', [9, 1], { p50: 1, p99: 9, max: 9 }],
    ['three samples, sorted numerically', [10, 9, 100], { p50: 10, p99: 100, max: 100 }],
    ['100 samples', upTo(100), { p50: 50, p99: 99, max: 100 }],
    ['101 samples', upTo(101), { p50: 51, p99: 100, max: 101 }],
    ['200 samples', upTo(200), { p50: 100, p99: 198, max: 200 }],
  ])('are correct for %s', (_name, samples, expected) => expect(percentilesOf(samples)).toEqual(expected))

  it('throw if there are no samples', () => expect(() => percentilesOf([])).toThrow(RangeError))

  it('are actual samples in ascending order, each covering its share of the samples', async () => {
    await fc.assert(
      fc.property(fc.array(fc.double({ min: 0, max: 1e6, noNaN: true }), { minLength: 1 }), (samples) => {
        const { p50, p99, max } = percentilesOf(samples)
        const share = (limit: number): number =>
          samples.filter((sample) => sample <= limit).length / samples.length
        expect(samples).toContain(p50)
        expect(samples).toContain(p99)
        expect([p50, p99, max]).toEqual([p50, p99, max].sort((a, b) => a - b))
        expect(share(p50)).toBeGreaterThanOrEqual(0.5)
        expect(share(p99)).toBeGreaterThanOrEqual(0.99)
        expect(max).toBe(Math.max(...samples))
      }),
    )
  })
})
