/** A client for etcd's JSON gateway, the HTTP API that a member serves at its client URL. */

import { type Agent, type ClientRequest, request } from 'node:http'
import type { EtcdLogin } from '../cluster/auth/access.js'
import type { Desired } from '../cluster/desired.js'
import { type Member, portOf } from '../cluster/member.js'
import {
  type Answer,
  authenticationRefusal,
  type MemberListReply,
  type StatusEntry,
} from '../cluster/status/answers.js'
import { DEFAULT_REQUEST_MS } from '../etcd/api/etcdctl.js'
import { parseGatewayStatus, parseMemberList } from '../etcd/api/replies.js'
import { errorSentence, withoutPeriod } from '../failure.js'
import type { Site } from '../host/site.js'
import { forwardedAgent, type ForwardedTls } from '../ssh/forward.js'
import { jsonFields } from '../text.js'
import type { PipelinedRequest } from './health/pipeline.js'
import { readResponse } from './http-response.js'

/** Time on top of etcd's own request timeout, so that etcd's error arrives before ours. */
const SLACK_MS = 3000

/** Posts `body` to a path and returns the response text. Rejects with a one-sentence Error. */
export type GatewayPost = (path: string, body: object, timeoutMs?: number) => Promise<string>

/**
 * Returns a function that posts to the gateway at the client URL `endpoint`. `requestMs` is etcd's own
 * request timeout. With a login, the function requests a token whenever etcd requires one: at the first call
 * that needs a user, and after the member has restarted and lost its tokens.
 */
export const gatewayPost = (
  agent: Agent,
  endpoint: string,
  requestMs = DEFAULT_REQUEST_MS,
  login?: EtcdLogin,
  session = { token: '' },
): GatewayPost => {
  return async (path, body, timeoutMs = requestMs + SLACK_MS) => {
    const post = (urlPath: string, payload: object) => {
      const headers = gatewayHeaders(session.token, login !== undefined)
      return postJson(
        request(new URL(urlPath, endpoint), { agent, method: 'POST', headers }),
        payload,
        timeoutMs,
      )
    }
    try {
      return await post(path, body)
    } catch (error) {
      if (!login || !authenticationRefusal(errorSentence(error))) throw error
      session.token = ''
      const answer = await post('/v3/auth/authenticate', { name: login.user, password: login.password() })
      session.token = String(jsonFields(answer)['token'])
      return post(path, body)
    }
  }
}

const gatewayHeaders = (token: string, hasLogin: boolean): Readonly<Record<string, string>> => ({
  'Content-Type': 'application/json',
  // Without this header, etcd treats a request that has no token as the member's own, and never requires the
  // login (server/auth/store.go, AuthInfoFromTLS).
  ...(hasLogin && { Accept: 'application/json' }),
  ...(token !== '' && { Authorization: token }),
})

const postJson = async (call: ClientRequest, json: object, timeoutMs: number): Promise<string> => {
  const text = JSON.stringify(json)
  call.setHeader('Content-Length', Buffer.byteLength(text)).end(text)
  const timeoutMessage = `no answer within ${timeoutMs / 1000} s`
  const { status, body } = await readResponse(call, { timeoutMs, timeoutMessage })
  if (status === 404) throw new Error('its JSON gateway is disabled')
  if (status !== 200) throw new Error(gatewayErrorMessage(body) || `HTTP status ${status}`)
  return body
}

/**
 * Extracts the message from an error answer of etcd's JSON gateway: `error` in 3.4 and 3.5, only `message`
 * from 3.6 on. Empty if it has none. A certificate with a CN is rejected in plain text
 * (server/embed/serve.go, accessController).
 */
export const gatewayErrorMessage = (text: string): string => {
  if (text.startsWith('CommonName of client sending a request against gateway'))
    return 'authentication is enabled, so the JSON gateway rejects client certificates that have a common name (CN)'
  const { error, message } = jsonFields(text)
  if (typeof error === 'string') return error
  return typeof message === 'string' ? message : ''
}

/** Queries one member over an open connection, which avoids starting etcdctl each time. Never rejects. */
export interface GatewayReader {
  /** Reads the status, which needs no quorum (etcd server/etcdserver/api/v3rpc/maintenance.go). */
  status(timeoutMs: number): Promise<Answer<StatusEntry>>
  members(timeoutMs: number): Promise<Answer<MemberListReply>>
}

/**
 * Returns a reader for the JSON gateway at the client URL `endpoint`. The caller must fall back to etcdctl if
 * the gateway is off, or authentication refuses it.
 */
export const gatewayReader = (agent: Agent, endpoint: string, login?: EtcdLogin): GatewayReader => {
  const post = gatewayPost(agent, endpoint, undefined, login)
  const query = async <T>(
    path: string,
    body: object,
    timeoutMs: number,
    parse: (text: string) => T,
  ): Promise<Answer<T>> => {
    try {
      return { ok: true, value: parse(await post(path, body, timeoutMs)) }
    } catch (error) {
      return { ok: false, reason: withoutPeriod(errorSentence(error)) }
    }
  }
  return {
    status: (timeoutMs) =>
      query('/v3/maintenance/status', {}, timeoutMs, (text) => parseGatewayStatus(text, endpoint)),
    members: (timeoutMs) => query('/v3/cluster/member/list', {}, timeoutMs, parseMemberList),
  }
}

/** Writes leased keys through one member. A failed call rejects with a one-sentence Error. */
export interface LeasedWriter {
  /** Grants a lease, and returns its ID in the writer's own notation. */
  grant(seconds: number): Promise<string>
  put(key: string, value: string, lease: string): Promise<void>
  revoke(lease: string): Promise<void>
}

export interface GatewayWriter extends LeasedWriter {
  /** Builds the request of `put` for another connection, with the token of the last login. */
  putRequest(key: string, value: string, lease: string): PipelinedRequest
}

/** Checks for ErrLeaseNotFound (api/v3rpc/rpctypes). A lease can expire while no member is reachable. */
export const isLeaseGone = (error: unknown): boolean =>
  error instanceof Error && error.message.includes('requested lease not found')

/**
 * Returns a writer for the JSON gateway at the client URL `endpoint`. The gateway expects bytes in base64 and
 * 64-bit numbers as text (api/etcdserverpb/rpc.proto, google.api.http).
 */
export const gatewayWriter = (
  agent: Agent,
  endpoint: string,
  requestMs?: number,
  login?: EtcdLogin,
): GatewayWriter => {
  const session = { token: '' }
  const post = gatewayPost(agent, endpoint, requestMs, login, session)
  return {
    grant: async (seconds) => {
      const { ID } = jsonFields(await post('/v3/lease/grant', { TTL: String(seconds) }))
      if (typeof ID !== 'string' || !/^-?\d+$/.test(ID)) throw new Error('the answer names no lease')
      return ID
    },
    put: async (key, value, lease) => {
      await post('/v3/kv/put', putBody(key, value, lease))
    },
    putRequest: (key, value, lease) => ({
      url: new URL('/v3/kv/put', endpoint),
      headers: gatewayHeaders(session.token, login !== undefined),
      body: JSON.stringify(putBody(key, value, lease)),
    }),
    revoke: async (lease) => {
      await post('/v3/lease/revoke', { ID: lease })
    },
  }
}

const putBody = (key: string, value: string, lease: string): object => ({
  key: base64(key),
  value: base64(value),
  lease,
})

const base64 = (text: string): string => Buffer.from(text, 'utf8').toString('base64')

/**
 * Returns an HTTP agent that reaches a member's client port through its own host. The caller must destroy it.
 */
export const memberAgent = (site: Site, member: Member, tls: ForwardedTls): Agent =>
  forwardedAgent(site, member.address, portOf(member.clientUrl), tls)

/** A member and the session to its host. */
export interface MemberSite {
  readonly member: Member
  readonly site: Site
}

/** Pairs each site with its desired member, and drops the sites that have none. */
export const memberSites = (
  { members }: Pick<Desired, 'members'>,
  sites: readonly Site[],
): readonly MemberSite[] =>
  sites.flatMap((site) => {
    const member = members.find(({ name }) => name === site.member)
    return member ? [{ member, site }] : []
  })

export interface Gateways {
  readonly readerFor: (member: string) => GatewayReader | undefined
  close(): void
}

/**
 * Opens a reader of etcd's JSON gateway for each desired member that has a site. Opens none without a client
 * certificate.
 */
export const openGateways = (
  desired: Pick<Desired, 'members'>,
  sites: readonly Site[],
  tls: ForwardedTls | undefined,
): Gateways => {
  const opened = tls
    ? memberSites(desired, sites).map(({ member, site }) => {
        const agent = memberAgent(site, member, tls)
        return { name: member.name, agent, reader: gatewayReader(agent, member.clientUrl, site.login) }
      })
    : []
  return {
    readerFor: (member) => opened.find(({ name }) => name === member)?.reader,
    close: () => opened.forEach(({ agent }) => agent.destroy()),
  }
}
