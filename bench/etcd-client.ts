/**
 * A client that writes, watches and holds a lease through etcd's own client library, so that failover,
 * retries and reconnects are those of real applications. etcdctl watches and renews the lease. It cannot
 * write in a loop, so the writes go through `etcd grpc-proxy`, which passes each one to that library.
 */
import { type ChildProcess, execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { connect } from 'node:http2'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { setTimeout as sleep } from 'node:timers/promises'
import { promisify } from 'node:util'
import { unaryCall } from '../campaign/etcd.js'
import type { Put } from './writers.js'

export const LEASE_SECONDS = 10
const START_MS = 30_000
/** A field of ResponseHeader in api/etcdserverpb/rpc.proto. */
const RAFT_TERM = 4
/** With a URL to advertise, the proxy would connect to it for its own health check. */
const PROXY = ['grpc-proxy', 'start', '--listen-addr=127.0.0.1:0', '--advertise-client-url=']

export interface ClientSetup {
  /** The directory with etcd and etcdctl. */
  readonly binaries: string
  /** `--cacert`, `--cert` and `--key`. */
  readonly tlsFlags: readonly string[]
  /** The prefix that the client watches. */
  readonly watched: string
  /** How often the client reopens a watch that ends with an error. By default, it misses all later events. */
  readonly watchRetries?: number | undefined
}

export interface EtcdClient {
  readonly put: Put
  /** The time at which the watch delivered each key. */
  readonly deliveredAt: ReadonlyMap<string, number>
  holdsLease(): Promise<boolean>
  close(): void
}

/** A line of `etcdctl watch --write-out=json`. */
interface WatchResponse {
  readonly Events: readonly { readonly kv: { readonly key: string; readonly mod_revision: number } }[] | null
}

const execute = promisify(execFile)

/** Polls until `read` gives a value, and returns undefined if it gives none in time. */
export const pollFor = async <T>(
  read: () => Promise<T | undefined> | T | undefined,
  timeoutMs: number,
): Promise<T | undefined> => {
  for (const until = performance.now() + timeoutMs; performance.now() < until; await sleep(50)) {
    const value = await read()
    if (value !== undefined) return value
  }
  return undefined
}

/** The proxy does not print the port that the kernel chose for it. */
const portOf = async ({ pid }: ChildProcess): Promise<string | undefined> => {
  const { stdout } = await execute('ss', ['-Hltnp', 'src', '127.0.0.1'])
  const line = stdout.split('\n').find((candidate) => candidate.includes(`pid=${pid},`))
  return /127\.0\.0\.1:(\d+)/.exec(line ?? '')?.[1]
}

export const startEtcdClient = async (
  { binaries, tlsFlags, watched, watchRetries = 0 }: ClientSetup,
  endpoints: readonly string[],
): Promise<EtcdClient> => {
  const flags = [`--endpoints=${endpoints.join(',')}`, ...tlsFlags]
  const etcdctl = async (...args: readonly string[]): Promise<string> =>
    (await execute(join(binaries, 'etcdctl'), [...args, ...flags], { env: {} })).stdout
  const children: ChildProcess[] = []
  const start = (program: string, args: readonly string[], stdout: 'pipe' | 'ignore'): ChildProcess => {
    const child = spawn(join(binaries, program), [...args, ...flags], {
      env: {},
      // A watch prints why it was canceled, which is the only explanation of missed events.
      stdio: ['ignore', stdout, stdout === 'pipe' ? 'inherit' : 'ignore'],
    })
    children.push(child)
    return child
  }
  const killAll = (): void => children.forEach((child) => child.kill('SIGKILL'))
  try {
    const [, lease = ''] = (await etcdctl('lease', 'grant', String(LEASE_SECONDS))).split(' ')
    start('etcdctl', ['lease', 'keep-alive', lease], 'ignore')
    const deliveredAt = new Map<string, number>()
    let revision: number | undefined
    const watch = (retries: number): void => {
      const from = revision === undefined ? [] : [`--rev=${revision + 1}`]
      const child = start('etcdctl', ['watch', '--prefix', watched, '--write-out=json', ...from], 'pipe')
      createInterface(child.stdout!).on('line', (line) => {
        // A killed process may leave half a line.
        if (child.killed) return
        for (const { kv } of (JSON.parse(line) as WatchResponse).Events ?? []) {
          const key = Buffer.from(kv.key, 'base64').toString()
          if (!deliveredAt.has(key)) deliveredAt.set(key, performance.now())
          revision = kv.mod_revision
        }
      })
      child.on('close', () => {
        if (retries > 0 && !child.killed) watch(retries - 1)
      })
    }
    watch(watchRetries)
    const proxy = start('etcd', PROXY, 'ignore')
    const port = await pollFor(() => portOf(proxy), START_MS)
    if (port === undefined) throw new Error('etcd grpc-proxy did not start to listen')
    const session = connect(`http://127.0.0.1:${port}`)
    await once(session, 'connect')
    return {
      put: async (key, timeoutMs) => {
        const header = (await unaryCall(session, 'KV/Put', { 1: key, 2: 'v' }, timeoutMs)).message(1)
        return Number(header.number(RAFT_TERM))
      },
      deliveredAt,
      holdsLease: async () => /remaining\(\d+s\)/.test(await etcdctl('lease', 'timetolive', lease)),
      close: () => {
        session.destroy()
        killAll()
      },
    }
  } catch (error) {
    killAll()
    throw error
  }
}
