/** Three real etcd members with mTLS, as child processes on loopback addresses. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { type AddressInfo, createServer } from 'node:net'
import { constants, tmpdir } from 'node:os'
import { join } from 'node:path'
import { checkAuthority } from '../../src/pki/authority.js'
import { DAY_MS, generateKey, issueCertificate } from '../../src/pki/issue.js'
import { createCa } from '../../src/pki/new-ca.js'

const MEMBERS = [1, 2, 3].map((number) => ({ name: `etcd-${number}`, address: `127.0.0.1${number}` }))
const START_TIMEOUT_MS = 60_000
const SIGNALS = ['SIGHUP', 'SIGINT', 'SIGTERM'] as const

interface EtcdProcess {
  /** Rejects with the end of etcd's log if etcd exits or hangs before it serves clients. */
  readonly ready: Promise<void>
  stop(): Promise<void>
}

export interface LoopbackCluster {
  readonly members: readonly (EtcdProcess & { readonly name: string; readonly endpoint: string })[]
  /** The action's inputs for reaching the cluster without SSH. */
  readonly inputs: Readonly<Record<string, string>>
}

/** Holds a port on 127.0.0.1 until this process exits. That keeps other demos and wildcard listeners off it. */
const reservePort = async (): Promise<number> => {
  const server = createServer().listen(0, '127.0.0.1')
  await once(server, 'listening')
  return (server.unref().address() as AddressInfo).port
}

/** Creates a throwaway CA, and one certificate that the members and the client share. */
const createCredentials = async (): Promise<Record<'ca' | 'cert' | 'key', string>> => {
  const now = new Date()
  const ca = await createCa(now, 'demo-ca', 'ecdsa-p256')
  const { authority } = checkAuthority(ca.certificatePem, ca.privateKeyPem(), now)
  const { publicKey, privateKeyPem } = await generateKey('ecdsa-p256')
  const cert = issueCertificate(authority!, {
    subject: [['CN', 'demo']],
    // etcd checks a peer's source address, which is 127.0.0.1, against its certificate.
    sans: { dns: [], ips: ['127.0.0.1', ...MEMBERS.map(({ address }) => address)] },
    notBefore: now,
    notAfter: new Date(now.getTime() + 365 * DAY_MS),
    publicKey,
  })
  return { ca: ca.certificatePem, cert, key: privateKeyPem() }
}

const startEtcd = (binary: string, cwd: string, flags: readonly string[]): EtcdProcess => {
  // An empty environment, because etcd reads settings from ETCD_* variables.
  const child = spawn(binary, flags, { cwd, env: {}, stdio: ['ignore', 'ignore', 'pipe'] })
  const closed = new Promise((resolve) => child.on('close', resolve))
  const ready = new Promise<void>((resolve, reject) => {
    let log = ''
    const fail = (): void =>
      reject(new Error(['etcd did not start:', ...log.trim().split('\n').slice(-3)].join('\n')))
    setTimeout(fail, START_TIMEOUT_MS).unref()
    child.on('error', reject).on('close', fail)
    child.stderr.setEncoding('utf8').on('data', (text: string) => {
      log += text
      if (log.includes('ready to serve client requests')) resolve()
    })
  })
  return {
    ready,
    stop: async () => {
      child.kill('SIGKILL')
      await closed
    },
  }
}

/** Starts a cluster and calls `use`. Removes the processes and their files afterwards, or on a signal. */
export const withLoopbackCluster = async (
  binaries: string,
  use: (cluster: LoopbackCluster) => Promise<void>,
): Promise<void> => {
  const [clientPort, peerPort, tls] = await Promise.all([reservePort(), reservePort(), createCredentials()])
  const directory = mkdtempSync(join(tmpdir(), 'etcd-deploy-demo-'))
  for (const [name, pem] of Object.entries(tls)) writeFileSync(join(directory, `${name}.pem`), pem)
  const tlsFlags = ['client-cert-auth', 'trusted-ca-file=ca.pem', 'cert-file=cert.pem', 'key-file=key.pem']
  const peerUrl = (address: string): string => `https://${address}:${peerPort}`
  const peers = MEMBERS.map(({ name, address }) => `${name}=${peerUrl(address)}`)
  const members = MEMBERS.map(({ name, address }) => {
    const endpoint = `https://${address}:${clientPort}`
    const flags = [
      `--name=${name}`,
      `--listen-client-urls=${endpoint}`,
      `--advertise-client-urls=${endpoint}`,
      `--listen-peer-urls=${peerUrl(address)}`,
      `--initial-advertise-peer-urls=${peerUrl(address)}`,
      `--initial-cluster=${peers.join(',')}`,
      ...tlsFlags.flatMap((flag) => [`--${flag}`, `--peer-${flag}`]),
    ]
    return { name, endpoint, ...startEtcd(join(binaries, 'etcd'), directory, flags) }
  })

  // Synchronous, so that it also works on exit. The retries cover a killed member's last write.
  const remove = (): void => {
    for (const member of members) void member.stop()
    rmSync(directory, { recursive: true, force: true, maxRetries: 5 })
  }
  process.once('exit', remove)
  for (const signal of SIGNALS) process.on(signal, () => process.exit(128 + constants.signals[signal]))
  try {
    await Promise.all(members.map(({ ready }) => ready))
    const endpoints = members.map(({ endpoint }) => endpoint).join('\n')
    await use({
      members,
      inputs: { endpoints, 'ca-cert': tls.ca, 'client-cert': tls.cert, 'client-key': tls.key },
    })
  } finally {
    remove()
  }
}
