import { spawn } from 'node:child_process'
import { generateKeyPairSync } from 'node:crypto'
import { once } from 'node:events'
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { Agent, type RequestOptions } from 'node:https'
import { type AddressInfo, createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { callApi } from './kubernetes-client.js'
import type { ClientTls } from './member-gateway.js'

const READY_WITHIN_MS = 180_000
const TOKEN = 'a-token-for-tests'

/** The etcd that a Kubernetes API server keeps its objects in. */
export interface Storage {
  /** Addresses of members. */
  readonly addresses: readonly string[]
  readonly tls: ClientTls
}

export interface ApiServer {
  /** The options for each request to the server. */
  readonly target: RequestOptions
  /** The last lines of its log. */
  said(): string
  /** Stops the server gracefully. */
  stop(): Promise<void>
}

/**
 * Starts a Kubernetes API server on 127.0.0.1, and waits until it is ready. Throws with the end of its log if
 * it does not become ready.
 */
export const startApiServer = async (program: string, { addresses, tls }: Storage): Promise<ApiServer> => {
  const dir = await mkdtemp(join(tmpdir(), 'etcd-deploy-kubernetes-'))
  const certificates = join(dir, 'certificates')
  await mkdir(certificates)
  const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 })
  const write = async (name: string, text: string): Promise<string> => {
    await writeFile(join(dir, name), text, { mode: 0o600 })
    return join(dir, name)
  }
  const accounts = await write('accounts.pem', privateKey.export({ type: 'pkcs8', format: 'pem' }).toString())
  const port = await freePort()
  const flags = {
    'etcd-servers': addresses.map((address) => `https://${address}:2379`).join(),
    'etcd-cafile': await write('ca.pem', tls.ca),
    'etcd-certfile': await write('client.pem', tls.cert),
    'etcd-keyfile': await write('client-key.pem', tls.key),
    'bind-address': '127.0.0.1',
    'advertise-address': '127.0.0.1',
    'secure-port': String(port),
    'cert-dir': certificates,
    'token-auth-file': await write('tokens.csv', `${TOKEN},tester,1,"system:masters"\n`),
    'authorization-mode': 'RBAC',
    'service-account-issuer': 'https://kubernetes.default.svc',
    'service-account-key-file': accounts,
    'service-account-signing-key-file': accounts,
    'service-cluster-ip-range': '10.0.0.0/24',
    // There is no node that could reach it.
    'endpoint-reconciler-type': 'none',
    // Otherwise it waits a minute for watches at shutdown.
    'shutdown-watch-termination-grace-period': '1s',
  }
  const server = spawn(
    program,
    Object.entries(flags).map(([name, value]) => `--${name}=${value}`),
    { cwd: dir, env: {}, stdio: ['ignore', 'ignore', 'pipe'] },
  )
  let log = ''
  server.stderr.setEncoding('utf8').on('data', (text: string) => (log = (log + text).slice(-20_000)))
  const over = once(server, 'exit')
  const stop = async (): Promise<void> => {
    if (server.exitCode === null && server.signalCode === null) server.kill()
    await over
    await rm(dir, { recursive: true, force: true })
  }
  const said = (): string => log.trim().split('\n').slice(-15).join('\n')

  for (const end = performance.now() + READY_WITHIN_MS; ; await sleep(300)) {
    // The server creates its own certificate at its first start. The file also holds the CA that signed it.
    const ca = await readFile(join(certificates, 'apiserver.crt'), 'utf8').catch(() => undefined)
    const agent = new Agent({ ca, keepAlive: true })
    const headers = { authorization: `Bearer ${TOKEN}` }
    const target = { host: '127.0.0.1', port, agent, headers }
    const ready = ca !== undefined && (await callApi(target, 'GET', '/readyz').catch(() => undefined))
    if (ready && ready.status === 200) return { target, said, stop }
    agent.destroy()
    const ended = server.exitCode !== null || server.signalCode !== null
    if (!ended && performance.now() < end) continue
    await stop()
    throw new Error(`the Kubernetes API server ${ended ? 'ended' : 'is not ready'}:\n${said()}`)
  }
}

/** Returns a port of 127.0.0.1 on which nothing listens. */
export const freePort = async (): Promise<number> => {
  const server = createServer().listen(0, '127.0.0.1')
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  server.close()
  return port
}
