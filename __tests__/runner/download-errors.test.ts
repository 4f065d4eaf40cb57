/** Download errors that a retry cannot fix, and the proxy variables. All servers are on loopback. */
import { once } from 'node:events'
import { createServer as createHttpServer, type Server } from 'node:http'
import { createServer as createHttpsServer } from 'node:https'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest'
import { openApi } from '../../src/forge/api.js'
import { explainPermanentError } from '../../src/runner/download-errors.js'
import { downloadFile } from '../../src/runner/download.js'
import { runSigner } from '../../src/runner/shell.js'
import { makeCa } from '../pki/openssl.js'
import { type Handler, withTempDir } from './mirror.fixture.js'

beforeEach(() => {
  for (const name of ['http_proxy', 'https_proxy', 'no_proxy'])
    for (const spelling of [name, name.toUpperCase()]) vi.stubEnv(spelling, '')
})
afterEach(() => void vi.unstubAllEnvs())

const listen = async (server: Server): Promise<number> => {
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void server.close().closeAllConnections())
  return (server.address() as AddressInfo).port
}

const mirror = async (handler: Handler): Promise<string> =>
  `http://127.0.0.1:${await listen(createHttpServer((request, response) => void handler(request, response, 1)))}`

const untrustedMirror = async (): Promise<string> => {
  const { certPem: cert, keyPem: key } = makeCa({ key: 'P-256', extensions: ['subjectAltName=IP:127.0.0.1'] })
  return `https://127.0.0.1:${await listen(createHttpsServer({ cert, key }))}`
}

/**
 * Starts a proxy that refuses every tunnel. Loopback addresses bypass all proxies, but not in their IPv6
 * spelling, so `target` goes through a proxy and is still this server if the proxy is ignored.
 */
const refusingProxy = async (status: number) => {
  const tunnels: string[] = []
  const server = createHttpServer((_, response) => response.writeHead(404).end())
  server.on('connect', ({ url = '' }, socket) => {
    tunnels.push(url)
    socket.on('error', () => {}).end(`HTTP/1.1 ${status} No\r\n\r\n`)
  })
  const port = await listen(server)
  return { port, tunnels, target: `http://[::ffff:7f00:1]:${port}` }
}

const failure = (url: string) =>
  withTempDir(async (dir) => {
    let retries = 0
    const options = { limits: { attempts: 2, backoffMs: 1 }, onRetry: () => void retries++ }
    const error: unknown = await downloadFile(`${url}/f`, join(dir, 'f'), options).catch((e: unknown) => e)
    return { retries, message: String(error) }
  })

const atOnce = (message: RegExp) => ({ retries: 0, message: expect.stringMatching(message) as string })

it('an untrusted certificate ends a download at once, and names NODE_EXTRA_CA_CERTS', async () => {
  expect(await failure(await untrustedMirror())).toEqual(
    atOnce(/the certificate of 127\.0\.0\.1:\d+ is not trusted \(self.signed.*NODE_EXTRA_CA_CERTS/),
  )
})

// These need a trusted CA or a name server, so the errors are built as Node.js and `tunnel` build them.
it.each([
  ['CERT_HAS_EXPIRED', 'certificate has expired', 'check the clock'],
  ['INVALID_PURPOSE', 'unsuitable certificate purpose', 'NODE_EXTRA_CA_CERTS'],
  [
    'ERR_TLS_CERT_ALTNAME_INVALID',
    "does not match certificate's altnames",
    'use a name from that certificate',
  ],
  ['ENOTFOUND', 'getaddrinfo ENOTFOUND mirror', 'check download-base-url'],
  [
    'ECONNRESET',
    'tunneling socket could not be established, cause=getaddrinfo ENOTFOUND p',
    'check the URL in',
  ],
  ['EAI_AGAIN', 'getaddrinfo EAI_AGAIN mirror', 'is retried'],
  ['ECONNRESET', 'tunneling socket could not be established, cause=connect ECONNREFUSED', 'is retried'],
])('the download error %s (%s) is retried or ends with advice: "%s"', (code, message, advice) => {
  const route = { host: 'mirror', login: 'none', proxy: { name: 'the proxy p', isHttp: true } } as const
  const explained = explainPermanentError(Object.assign(new Error(message), { code }), route)
  expect(explained?.next ?? 'is retried').toContain(advice)
})

it('a download follows a redirect from http to https', async () => {
  const location = await untrustedMirror()
  const url = await mirror((_, response) => response.writeHead(301, { location }).end())
  expect((await failure(url)).message).toContain(
    `the certificate of ${new URL(location).host} is not trusted`,
  )
})

it('an https URL of a plain HTTP server ends a download at once', async () => {
  const url = await mirror((_, response) => response.end())
  expect(await failure(url.replace('http:', 'https:'))).toEqual(atOnce(/TLS handshake.*scheme and the port/))
})

it.each([
  ['/f', /more than 5 redirects/],
  ['ftp://ci:hunter22@127.0.0.1/f?signature=hunter22', /it is redirected to ftp:\/\/127\.0\.0\.1; /],
  ['http://[', /it is redirected to an invalid URL/],
])('a redirect to %s ends a download at once', async (location, message) => {
  const url = await mirror((_, response) => response.writeHead(302, { location }).end())
  expect(await failure(url)).toEqual(atOnce(message))
})

it('status 401 advises adding a login, or checking the one that was sent', async () => {
  const url = await mirror((_, response) => response.writeHead(401).end())
  expect(await failure(url)).toEqual(atOnce(/401 Unauthorized; .*https:\/\/USER:PASSWORD@HOST.*set archive/))
  const rejected = await failure(url.replace('//', '//ci:hunter22@'))
  expect(rejected).toEqual(atOnce(/401 Unauthorized; check the user name and password in download-base-url/))
  expect(rejected.message).not.toContain('hunter22')
})

it('status 401 after a redirect says that the other server did not get the login', async () => {
  const location = await mirror((_, response) => response.writeHead(401).end())
  const url = await mirror((_, response) => response.writeHead(302, { location }).end())
  expect(await failure(url.replace('//', '//ci:hunter22@'))).toEqual(atOnce(/never sent to another server/))
})

it('a password with a bare percent sign is sent as it is', async () => {
  let sent: string | undefined
  const url = await mirror(({ headers }, response) => response.end(void (sent = headers.authorization)))
  await failure(url.replace('//', '//ci:100%sure@'))
  expect(sent).toBe(`Basic ${btoa('ci:100%sure')}`)
})

it.each([
  [407, /the proxy 127\.0\.0\.1:\d+ \(HTTP_PROXY\) answers 407; .*http:\/\/USER:PASSWORD@HOST:PORT/],
  [403, /the proxy 127\.0\.0\.1:\d+ \(HTTP_PROXY\) answers 403; .*NO_PROXY/],
])("a proxy's status %d ends a download at once", async (status, message) => {
  const { port, target } = await refusingProxy(status)
  vi.stubEnv('HTTP_PROXY', `http://ci:hunter22@127.0.0.1:${port}`)
  const outcome = await failure(target)
  expect(outcome).toEqual(atOnce(message))
  expect(outcome.message).not.toContain('hunter22')
})

it("a proxy's status 502 is retried, and the error names the proxy", async () => {
  const { port, target } = await refusingProxy(502)
  vi.stubEnv('http_proxy', `127.0.0.1:${port}`)
  const { retries, message } = await failure(target)
  expect(retries).toBe(1)
  expect(message).toContain(`check that the proxy 127.0.0.1:${port} (http_proxy) is up`)
})

it.each(['localhost', 'ci:hunter22@127.0.0.1'])('a proxy %s:PORT without a scheme is used', async (host) => {
  const { port, target, tunnels } = await refusingProxy(403)
  vi.stubEnv('http_proxy', `${host}:${port}`)
  await failure(target)
  expect(tunnels).toHaveLength(1)
})

it.each([
  ['example.com, 127.0.0.0/8', 0],
  ['::ffff:7f00:0/112', 0],
  ['10.0.0.0/8,127.0.0.0/99,/', 1],
])('NO_PROXY=%s leads to %d requests to the proxy', async (list, count) => {
  const { port, target, tunnels } = await refusingProxy(403)
  vi.stubEnv('http_proxy', `127.0.0.1:${port}`)
  vi.stubEnv('NO_PROXY', list)
  await failure(target)
  expect(tunnels).toHaveLength(count)
})

const callApi = (url: string) => openApi({ url, token: 't' }).request('GET', 'f').catch(String)

it.each([
  ['a download', failure],
  ['an API request', callApi],
])("%s obeys the proxy variables, and a user's command still gets them as they were set", async (_, send) => {
  const { port, target, tunnels } = await refusingProxy(403)
  vi.stubEnv('http_proxy', `localhost:${port}`)
  await send(target)
  expect(tunnels).toHaveLength(1)
  vi.stubEnv('NO_PROXY', '127.0.0.0/8')
  await send(target)
  expect(tunnels).toHaveLength(1)
  const printed = await runSigner('echo "$http_proxy $NO_PROXY"', {
    request: '',
    holder: { member: 'etcd-1' },
    days: 1,
    timeoutMs: 30_000,
    signal: new AbortController().signal,
  })
  expect(printed).toBe(`localhost:${port} 127.0.0.0/8\n`)
})

it('a SOCKS proxy that fails ends a download at once', async () => {
  const { port, target } = await refusingProxy(502)
  vi.stubEnv('http_proxy', `socks5://127.0.0.1:${port}`)
  expect(await failure(target)).toEqual(atOnce(/only HTTP proxies are supported/))
})
