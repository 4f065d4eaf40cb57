/** Tries what a client without a login can do at each port of a member. */
import { request as plainRequest } from 'node:http'
import { connect } from 'node:http2'
import { request } from 'node:https'
import { text } from 'node:stream/consumers'
import { field, grpcCall } from './grpc.js'
import { base64, type ClientTls } from './member-gateway.js'

const KEY = '/app/without-login'

/** Calls by their method in gRPC, with the message, and with the path and the body for the JSON gateway. */
const CALLS = [
  ['KV/Put', field(1, KEY), 'kv/put', { key: base64(KEY) }],
  ['KV/Range', field(1, KEY), 'kv/range', { key: base64(KEY) }],
  ['Lease/LeaseGrant', Buffer.from([8, 60]), 'lease/grant', { TTL: 60 }],
  ['Cluster/MemberList', Buffer.of(), 'cluster/member/list', {}],
  ['Maintenance/Status', Buffer.of(), 'maintenance/status', {}],
  ['Auth/UserList', Buffer.of(), 'auth/user/list', {}],
] as const

type Tls = Partial<ClientTls>

/** Sends a request with no other headers than these. Rejects unless the status is 200. */
const overHttp = (url: string, tls: Tls, headers: Record<string, string>, body?: object): Promise<string> =>
  new Promise((resolve, reject) => {
    const send = url.startsWith('https:') ? request : plainRequest
    const method = body ? 'POST' : 'GET'
    send(url, { ...tls, method, headers, agent: false, signal: AbortSignal.timeout(8000) }, (response) =>
      resolve(
        text(response).then((said) => (response.statusCode === 200 ? said : Promise.reject(new Error(said)))),
      ),
    )
      .on('error', reject)
      .end(body && JSON.stringify(body))
  })

const overGrpc = (url: string, tls: Tls, method: string, message: Buffer): Promise<Buffer> => {
  const session = connect(url, tls).on('error', () => {})
  return grpcCall(session, method, message).finally(() => session.destroy())
}

/** Returns `served`, `no login` or `turned away`. Any other error, such as a timeout, is inconclusive. */
const outcomeOf = (call: Promise<unknown>): Promise<string> =>
  call.then(
    () => 'served',
    ({ message }: Error) => {
      if (message.includes('user name is empty')) return 'no login'
      const ended = /alert (bad certificate|certificate required)|ECONNRESET|EPIPE|hang up|was closed/
      return ended.test(message) ? 'turned away' : message
    },
  )

/** Returns how the members at `addresses` answer each kind of client. Different answers are joined. */
export const accessByClient = async (
  addresses: readonly string[],
  ca: string,
  pairs: Readonly<Record<string, Tls>>,
): Promise<Readonly<Record<string, string>>> => {
  const ways: Record<string, string> = {}
  const attempt = async (way: string, calls: (address: string) => readonly Promise<unknown>[]) => {
    const outcomes = await Promise.all(addresses.flatMap(calls).map(outcomeOf))
    ways[way] = [...new Set(outcomes)].sort().join(', ')
  }
  for (const [who, pair] of Object.entries({ 'plain HTTP': undefined, 'no certificate': {}, ...pairs })) {
    const [scheme, tls] = [pair ? 'https' : 'http', { ca, ...pair }]
    const json = (headers: Record<string, string>) => (address: string) =>
      CALLS.map(([, , path, body]) => overHttp(`${scheme}://${address}:2379/v3/${path}`, tls, headers, body))
    await attempt(`${who}: gRPC`, (address) =>
      CALLS.map(([method, message]) => overGrpc(`${scheme}://${address}:2379`, tls, method, message)),
    )
    await attempt(`${who}: JSON`, json({ Accept: 'application/json' }))
    // With --client-cert-auth, the gateway would pass such a request on under the member's own name.
    await attempt(`${who}: JSON without Accept`, json({}))
    await attempt(`${who}: peer port`, (address) => [
      overHttp(`${scheme}://${address}:2380/members`, tls, {}),
    ])
  }
  return ways
}
