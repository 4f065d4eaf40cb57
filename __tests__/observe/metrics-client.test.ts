import { once } from 'node:events'
import { createServer, type RequestListener } from 'node:http'
import type { Socket } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterEach, describe, expect, it } from 'vitest'
import type { Site } from '../../src/host/site.js'
import {
  metricsGetter,
  isReady,
  type KeepAliveClient,
  keepAliveClient,
  parseActivePeers,
  parseClusterVersion,
  preconnect,
  readMetricsPort,
  revisionFromMetrics,
} from '../../src/observe/metrics-client.js'
import { OpenFailure } from '../../src/ssh/host-session.js'
import { siteOf } from '../host/site.js'
import { hostWith } from './host.fixture.js'

/** Returns a host whose metrics port is served by this listener. */
const host = (listener: RequestListener): Promise<Site> => hostWith(createServer(listener))
const without = (kind: OpenFailure['kind']): Site =>
  siteOf({
    openTcp: () => Promise.reject(new OpenFailure(kind, 'open failed')),
  })
/** Answers these paths with these status codes, all others with 404. */
const paths =
  (statuses: Readonly<Record<string, number>>): RequestListener =>
  (request, response) => {
    response.statusCode = statuses[pathOf(request)] ?? 404
    response.end()
  }
const pathOf = ({ url = '' }: { url?: string | undefined }): string => new URL(url, 'http://etcd').pathname

it('a revision above a million is read from the metrics, also if it arrives in pieces', async () => {
  const member = await host((_, response) => {
    response.write('etcd_debugging_mvcc_current_revision 1')
    setTimeout(() => response.end('.000061e+06\n'), 20)
  })
  expect(await revisionFromMetrics(member, 20_000)).toBe('1000061')
})

describe("a member's readiness according to /readyz", () => {
  it.each([
    ['is true if /readyz succeeds', { '/readyz': 200, '/health': 503 }, true],
    ['is false if /readyz fails', { '/readyz': 503, '/health': 200 }, false],
    ['is undefined if the release has no /readyz', { '/health': 200 }, undefined],
  ])('%s', async (_name, statuses, ready) => {
    const asked: string[] = []
    const answer = paths(statuses)
    const member = await host((request, response) => {
      asked.push(pathOf(request))
      answer(request, response)
    })
    expect(await isReady(metricsGetter(member), 20_000)).toBe(ready)
    // On 3.4, each call of /health leaves a WAL entry that keeps 3.6 from starting.
    expect(asked).toEqual(['/readyz'])
  })

  it.each([
    ['ignores a corruption alarm, which has its own check', ['data_corruption'], true],
    ['is false if linearizable reads fail', ['linearizable_read'], false],
    [
      'is false if linearizable reads fail during a corruption alarm',
      ['data_corruption', 'linearizable_read'],
      false,
    ],
  ])('%s', async (_name, failing, ready) => {
    // As etcd does: server/etcdserver/api/etcdhttp/health.go, installRootHTTPEndpoint.
    const member = await host(({ url = '' }, response) => {
      const excluded = new URL(url, 'http://etcd').searchParams.getAll('exclude')
      response.statusCode = failing.every((check) => excluded.includes(check)) ? 200 : 503
      response.end()
    })
    expect(await isReady(metricsGetter(member), 20_000)).toBe(ready)
  })

  it.each([
    ['is undefined if nothing listens', 'refused', undefined],
    ['is undefined if the SSH server prohibits forwarding', 'prohibited', undefined],
    ['is false if the connection fails', 'failed', false],
  ] as const)('%s', async (_name, kind, ready) => {
    expect(await isReady(metricsGetter(without(kind)), 20_000)).toBe(ready)
  })

  it('is false after a timeout', async () => {
    expect(await isReady(metricsGetter(await host(() => undefined)), 50)).toBe(false)
    expect(await isReady(metricsGetter(siteOf({ openTcp: () => new Promise(() => undefined) })), 50)).toBe(
      false,
    )
  })
})

describe('the cluster version in the metrics', () => {
  it.each([
    ['# HELP x\netcd_cluster_version{cluster_version="3.5"} 1\nmore\n', '3.5.0'],
    [
      'etcd_cluster_version{cluster_version="3.5"} 0\netcd_cluster_version{cluster_version="3.6"} 1\n',
      '3.6.0',
    ],
    ['etcd_server_version{server_version="3.6.14"} 1\n', undefined],
    ['', undefined],
  ])('is parsed correctly from %j', (text, version) => {
    expect(parseClusterVersion(text)).toBe(version)
  })
})

it('a request to the metrics port distinguishes a broken connection from a refused one', async () => {
  const breaking = await host((request) => request.socket.destroy())
  expect(await metricsGetter(breaking)({ path: '/', timeoutMs: 20_000 })).toMatchObject({ kind: 'failed' })
  expect(await metricsGetter(without('refused'))({ path: '/', timeoutMs: 20_000 })).toEqual({
    kind: 'not-listening',
  })
})

const opened: KeepAliveClient[] = []
afterEach(() => opened.splice(0).forEach((kept) => kept.close()))

/**
 * Returns a member whose metrics port is served by this listener, and counts its connections. `answered` is
 * the number of earlier requests on the same connection.
 */
const member = async (listener: (answered: number, ...of: Parameters<RequestListener>) => void) => {
  const sockets = new Map<Socket, number>()
  const server = createServer((request, response) => {
    const before = sockets.get(request.socket) ?? 0
    sockets.set(request.socket, before + 1)
    listener(before, request, response)
  })
  server.on('connection', (socket) => sockets.set(socket, 0))
  const host = await hostWith(server)
  let isDown = false
  const session = siteOf({
    openTcp: (...to) =>
      isDown ? Promise.reject(new OpenFailure('refused', 'open failed')) : host.openTcp(...to),
  })
  const kept = keepAliveClient(session)
  opened.push(kept)
  return {
    kept,
    connections: () => sockets.size,
    /** Ends the connections, as an exit of the process would. */
    end: (...[then]: ['stays down'?]) => {
      isDown = then !== undefined
      for (const socket of sockets.keys()) socket.destroy()
    },
  }
}
const ask = ({ kept }: { kept: KeepAliveClient }, timeoutMs = 20_000) =>
  kept.get({ path: '/readyz', timeoutMs })

describe('a persistent connection to the metrics port', () => {
  it('is reused, even if the previous response was not read to the end', async () => {
    const asked = await member((_, _request, response) => {
      response.write('one\n')
      setTimeout(() => response.end('two\n'), 20)
    })
    for (const enough of [undefined, /one/, undefined]) {
      const reply = await asked.kept.get({
        path: '/metrics',
        timeoutMs: 20_000,
        ...(enough ? { stopAt: enough } : {}),
      })
      expect(reply).toEqual({ kind: 'answered', status: 200, body: enough ? 'one\n' : 'one\ntwo\n' })
      // Much longer than the rest of the response takes, even on a busy machine.
      await sleep(500)
    }
    expect(asked.connections()).toBe(1)
  })

  it('is reopened after it was closed', async () => {
    const asked = await member((_, _request, response) => response.end('ok'))
    await ask(asked)
    asked.end()
    expect(await ask(asked)).toMatchObject({ kind: 'answered' })
    await sleep(50)
    expect(asked.connections()).toBe(2)
  })

  it.each([
    ['breaks', (socket: Socket) => void socket.destroy()],
    ['hangs', () => undefined],
  ])('is replaced without failing the request if it %s on reuse', async (_name, fails) => {
    const asked = await member((answered, { socket }, response) =>
      answered === 0 ? response.end('ok') : fails(socket),
    )
    expect(await ask(asked, 4000)).toMatchObject({ kind: 'answered' })
    await sleep(50)
    expect(await ask(asked, 4000)).toMatchObject({ kind: 'answered' })
    expect(asked.connections()).toBe(2)
  })

  it('does not make a stopped member appear to be up', async () => {
    const asked = await member((_, _request, response) => response.end('ok'))
    await ask(asked)
    asked.end('stays down')
    expect(await ask(asked)).toEqual({ kind: 'not-listening' })
  })

  it('waits for a late response', async () => {
    const asked = await member((answered, _request, response) => {
      if (answered === 0) response.end('ok')
      else setTimeout(() => response.end('late'), 300)
    })
    await ask(asked)
    const late = await asked.kept.get({ path: '/readyz', timeoutMs: 20_000 })
    expect(late).toMatchObject({ kind: 'answered', body: 'late' })
  })

  it('is not reused after renew()', async () => {
    const asked = await member((_, _request, response) => response.end('ok'))
    await ask(asked)
    asked.kept.reconnect()
    await ask(asked)
    expect(asked.connections()).toBe(2)
  })
})

/** Builds metrics in the format of 3.4.23, 3.5.33, 3.6.14 and 3.7.1. */
const metrics = (...rows: readonly string[]): string =>
  [
    "# HELP etcd_cluster_version Which version is running. 1 for 'cluster_version' label with current cluster version",
    'etcd_cluster_version{cluster_version="3.5"} 1',
    ...(rows.length > 0
      ? [
          '# HELP etcd_network_active_peers The current number of active peer connections.',
          '# TYPE etcd_network_active_peers gauge',
          ...rows,
        ]
      : []),
    '# HELP etcd_network_client_grpc_received_bytes_total The total number of bytes received from grpc clients.',
    '# TYPE etcd_network_client_grpc_received_bytes_total counter',
    'etcd_network_client_grpc_received_bytes_total 8',
    '',
  ].join('\n')
const row = (remote: string, count: number | string): string =>
  `etcd_network_active_peers{Local="72f544d75a7da740",Remote="${remote}"} ${count}`

describe('parsing the active peers from the metrics', () => {
  it.each<[string, string, readonly string[] | undefined]>([
    [
      'lists two active peers',
      metrics(row('6dc5c47294b9ea8e', 1), row('ee694ece1284fa16', 1)),
      ['6dc5c47294b9ea8e', 'ee694ece1284fa16'],
    ],
    [
      'omits a disconnected peer',
      metrics(row('6dc5c47294b9ea8e', 0), row('ee694ece1284fa16', 1)),
      ['ee694ece1284fa16'],
    ],
    ['returns an empty list if no peer ever connected', metrics(), []],
    ['strips the leading zero of an ID, as etcd does elsewhere', metrics(row('0dc5', 1)), ['dc5']],
    ['returns undefined for a non-etcd server', 'go_goroutines 5\n', undefined],
    ['returns undefined for output that ends before the metric', metrics().slice(0, 100), undefined],
    ['returns undefined for empty output', '', undefined],
  ])('%s', (_name, text, expected) => {
    expect(parseActivePeers(text)).toEqual(expected)
  })

  it('returns all peers or undefined, wherever partial output ends', () => {
    const text = metrics(row('6dc5c47294b9ea8e', 1), row('ee694ece1284fa16', 1))
    const parsed = Array.from({ length: text.length + 1 }, (_, end) => parseActivePeers(text.slice(0, end)))
    expect([...new Set(parsed.map((peers) => peers?.join()))]).toEqual([
      undefined,
      '6dc5c47294b9ea8e,ee694ece1284fa16',
    ])
  })
})

describe("reading a member's metrics", () => {
  it('reads the peers and the cluster version from one response, and stops once it has both', async () => {
    let asked = 0
    const endless = await hostWith(
      createServer((_request, response) => {
        asked++
        response.write(metrics(row('6dc5c47294b9ea8e', 1)))
      }),
    )
    expect(await readMetricsPort(metricsGetter(endless), 20_000)).toEqual({
      peers: ['6dc5c47294b9ea8e'],
      clusterVersion: '3.5.0',
    })
    expect(asked).toBe(1)
  })

  it.each([
    [1, false],
    [5, true],
  ])('detects from the same response whether users exist (auth revision %i)', async (revision, hasUsers) => {
    const page = `etcd_debugging_auth_revision ${revision}\n${metrics()}`
    const member = await host((_request, response) => response.end(page))
    expect((await readMetricsPort(metricsGetter(member), 20_000)).hasUsers).toBe(hasUsers)
  })

  it('returns nothing if the response is not a metrics page', async () => {
    const other = await hostWith(createServer((_request, response) => response.writeHead(404).end(metrics())))
    expect(await readMetricsPort(metricsGetter(other), 20_000)).toEqual({
      peers: undefined,
      clusterVersion: undefined,
    })
  })
})

describe('a metrics connection that is opened in advance', () => {
  const askPreconnected = (site: Site) => metricsGetter({ ...site, openTcp: preconnect(site, 20_000) })
  const member = async () => {
    const sockets: Socket[] = []
    const server = createServer(paths({ '/readyz': 200 })).on('connection', (socket) => sockets.push(socket))
    return { sockets, site: await hostWith(server) }
  }

  it('serves the first request, and later requests open new connections', async () => {
    const { sockets, site } = await member()
    const ask = askPreconnected(site)
    await expect.poll(() => sockets.length).toBe(1)
    expect(await isReady(ask, 20_000)).toBe(true)
    expect(sockets).toHaveLength(1)
    expect(await isReady(ask, 20_000)).toBe(true)
    expect(sockets).toHaveLength(2)
  })

  it('is replaced if the member has closed them', async () => {
    const { sockets, site } = await member()
    const ask = askPreconnected(site)
    await expect.poll(() => sockets.length).toBe(1)
    await once(sockets[0]!.end(), 'close')
    expect(await isReady(ask, 20_000)).toBe(true)
  })

  it('is replaced if the member was not listening yet', async () => {
    const { site } = await member()
    const tries = [site, without('refused')]
    const late = siteOf({ openTcp: (...to) => tries.pop()!.openTcp(...to) })
    expect(await isReady(askPreconnected(late), 20_000)).toBe(true)
  })
})

it('a metrics request reports the configured timeout if its retry on a new connection times out too', async () => {
  let isSilent = false
  const asked = await member((_, _request, response) => void (isSilent || response.end()))
  await ask(asked)
  isSilent = true
  expect(await ask(asked, 200)).toEqual({ kind: 'failed', reason: 'no answer within 200 ms' })
})
