import { once } from 'node:events'
import { Agent, createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { gatewayPost, gatewayReader, type GatewayReader } from '../../src/observe/gateway.js'

afterEach(() => vi.useRealTimers())

it.each([
  ['default', undefined, 10],
  ['long', 15_000, 18],
  ['maximum', 105_000, 108],
])(
  "the gateway timeout exceeds etcd's own request timeout, with the %s election timeout",
  async (_, requestMs, seconds) => {
    const silent = createServer(() => undefined).listen(0, '127.0.0.1')
    onTestFinished(() => void silent.close())
    await once(silent, 'listening')
    const endpoint = `http://127.0.0.1:${(silent.address() as AddressInfo).port}`
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
    let over = ''
    const answer = gatewayPost(
      new Agent(),
      endpoint,
      requestMs,
    )('/v3/kv/put', {}).catch((error: unknown) => {
      over = String(error)
    })
    await once(silent, 'request')
    vi.advanceTimersByTime(seconds * 1000 - 1)
    await new Promise((resolve) => setImmediate(resolve))
    expect(over).toBe('')
    vi.advanceTimersByTime(1)
    await answer
    expect(over).toContain(`no answer within ${seconds} s`)
  },
)

const HEADER =
  '"header":{"cluster_id":"3093775459872213173", "member_id":"15494478877149755439", "revision":"7"}'
/** Recorded from etcd 3.5.30 and 3.6.14. */
const STATUS_3_5 =
  `{${HEADER}, "version":"3.5.30", "dbSize":"20480", "leader":"17231117613997248633", "raftIndex":"15", ` +
  '"raftTerm":"2", "raftAppliedIndex":"14", "errors":["memberID:12345678901234567890 alarm:NOSPACE "], "dbSizeInUse":"16384"}'
const STATUS_3_6 =
  `{${HEADER}, "version":"3.6.14", "dbSize":"28672", "leader":"13805491212860493186", "raftIndex":"12", "raftTerm":"2", ` +
  '"raftAppliedIndex":"12", "dbSizeInUse":"16384", "storageVersion":"3.6.0", "dbSizeQuota":"8589934592", "downgradeInfo":{}}'
const MEMBERS =
  `{${HEADER}, "members":[{"ID":"13805491212860493186", "name":"etcd-10.0.0.13", "peerURLs":["https://10.0.0.13:2380"], ` +
  '"clientURLs":["https://10.0.0.13:2379"]}, {"ID":"1", "peerURLs":["https://10.0.0.14:2380"], "isLearner":true}]}'

describe('the JSON gateway client', () => {
  const open: { server: Server; agent: Agent }[] = []
  const asked: string[] = []
  afterEach(() => {
    for (const { server, agent } of open.splice(0)) {
      agent.destroy()
      server.closeAllConnections()
      server.close()
    }
    asked.length = 0
  })

  /** Starts a member that gives this response to every request, or never responds if it is undefined. */
  const reading = async (
    answer: string | undefined,
    status = 200,
  ): Promise<GatewayReader & { url: string }> => {
    const server = createServer((request, response) => {
      let body = ''
      request.on('data', (piece: Buffer) => (body += piece.toString()))
      request.on('end', () => {
        asked.push(`${request.method} ${request.url} ${body}`)
        if (answer !== undefined) response.writeHead(status).end(answer)
      })
    })
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
    const agent = new Agent({ keepAlive: true })
    open.push({ server, agent })
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
    return { ...gatewayReader(agent, url), url }
  }

  it.each([
    [
      STATUS_3_5,
      {
        version: '3.5.30',
        dbSize: 20480,
        dbSizeInUse: 16384,
        dbSizeQuota: undefined,
        storageVersion: '',
        leader: 'ef213a2cf1485079',
        raftIndex: '15',
        raftAppliedIndex: '14',
        errors: ['memberID:12345678901234567890 alarm:NOSPACE '],
      },
    ],
    [
      STATUS_3_6,
      {
        version: '3.6.14',
        dbSize: 28672,
        dbSizeInUse: 16384,
        dbSizeQuota: 8589934592,
        storageVersion: '3.6.0',
        leader: 'bf96f51d0c538d82',
        raftIndex: '12',
        raftAppliedIndex: '12',
        errors: [],
      },
    ],
  ])('parses a status without losing precision: %s', async (text, expected) => {
    const reader = await reading(text)
    expect(await reader.status(20_000)).toEqual({
      ok: true,
      value: {
        endpoint: reader.url,
        clusterId: '2aef4c63a48108b5',
        memberId: 'd70772720c4df82f',
        revision: '7',
        raftTerm: '2',
        isLearner: false,
        ...expected,
      },
    })
    expect(asked).toEqual(['POST /v3/maintenance/status {}'])
  })

  it('reads the member list', async () => {
    const { members } = await reading(MEMBERS)
    expect(await members(20_000)).toMatchObject({
      ok: true,
      value: {
        members: [
          {
            id: 'bf96f51d0c538d82',
            name: 'etcd-10.0.0.13',
            isLearner: false,
            clientUrls: ['https://10.0.0.13:2379'],
          },
          { id: '1', name: '', peerUrls: ['https://10.0.0.14:2380'], isLearner: true },
        ],
      },
    })
  })

  it.each([
    [
      'a rejected request',
      '{"error":"auth: user name is empty", "code":3}',
      400,
      /^auth: user name is empty$/,
    ],
    ['a disabled gateway', '404 page not found', 404, /^its JSON gateway is disabled$/],
    [
      'a response from a different server',
      '<html>',
      200,
      /^cannot read the answer of etcdctl endpoint status/,
    ],
    ['an unexpected JSON object', '{}', 200, /^cannot read the answer of etcdctl endpoint status/],
    ['a timeout', undefined, 200, /^no answer within 0\.05 s$/],
  ])('reports why there is no status: %s', async (_, text, status, reason) => {
    const { status: ask } = await reading(text, status)
    const answer = await ask(text === undefined ? 50 : 10_000)
    expect(answer).toMatchObject({ ok: false, reason: expect.stringMatching(reason) as string })
  })
})
