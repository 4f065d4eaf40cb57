/** Starts a real etcd with some flags, and reports whether it serves. Its Unix sockets need no free ports. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { get } from 'node:https'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { makeCa } from '../pki/openssl.js'

/** These are file names. etcd 3.4 requires the form of an address. */
const [CLIENT, PEER] = ['127.0.0.1:1', '127.0.0.1:2']

const { certPem, keyPem } = makeCa({ subject: '/CN=etcd', extensions: ['subjectAltName=DNS:etcd'] })

export const BASE_ARGS: readonly string[] = [
  `--listen-client-urls=unixs://${CLIENT}`,
  `--advertise-client-urls=unixs://${CLIENT}`,
  `--listen-peer-urls=unixs://${PEER}`,
  `--initial-advertise-peer-urls=unixs://${PEER}`,
  `--initial-cluster=default=unixs://${PEER}`,
  '--cert-file=cert.pem',
  '--key-file=key.pem',
  '--peer-cert-file=cert.pem',
  '--peer-key-file=key.pem',
  '--enable-grpc-gateway=false',
]

const answers = (socketPath: string): Promise<boolean> =>
  new Promise((resolve) => {
    const options = { socketPath, path: '/version', ca: certPem, servername: 'etcd', agent: false }
    get({ ...options, signal: AbortSignal.timeout(5000) }, (reply) =>
      resolve(reply.resume().statusCode === 200),
    ).on('error', () => resolve(false))
  })

/** Throws if etcd neither serves nor exits. */
export const startEtcd = async (
  binary: string,
  args: readonly string[],
): Promise<{ serves: boolean; log: string }> => {
  const cwd = mkdtempSync(join(tmpdir(), 'etcd-start-'))
  writeFileSync(join(cwd, 'cert.pem'), certPem)
  writeFileSync(join(cwd, 'key.pem'), keyPem)
  const child = spawn(binary, args, {
    cwd,
    env: {},
    stdio: ['ignore', 'ignore', 'pipe'],
    timeout: 60_000,
    killSignal: 'SIGKILL',
  })
  const closed = once(child, 'close')
  let log = ''
  child.stderr.on('data', (chunk: Buffer) => (log = (log + chunk.toString()).slice(-20_000)))
  let serves = false
  while (!serves && child.exitCode === null && child.signalCode === null) {
    await sleep(100)
    serves = await answers(join(cwd, CLIENT))
  }
  child.kill('SIGKILL')
  await closed
  rmSync(cwd, { recursive: true })
  if (!serves && child.exitCode === null)
    throw new Error(`etcd hangs with ${args.join(' ')}:\n${log.slice(-1000)}`)
  return { serves, log }
}
