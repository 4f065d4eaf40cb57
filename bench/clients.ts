/** Measures what clients feel during an operation: one with all endpoints, and one for each single endpoint. */
import { randomUUID } from 'node:crypto'
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { ClientTls } from '../__tests__/e2e/support/member-gateway.js'
import { clientCertificate } from '../__tests__/e2e/support/openssl.js'
import { readBack } from '../__tests__/e2e/support/writers.js'
import { fetchBinaries, type Lab } from '../lab/lab.js'
import { watchAvailability } from './availability.js'
import { type ClientSetup, type EtcdClient, pollFor, startEtcdClient } from './etcd-client.js'
import { longestGap } from './figures.js'

const WRITE_EVERY_MS = { all: 20, one: 100 } as const
/** How long a watch may take to catch up after the operation, before its events count as missed. */
const CATCH_UP_MS = 30_000

/** What one client felt during an operation. */
export interface ClientFigures {
  /** The longest time without an acknowledged write. */
  readonly gapMs: number
  readonly written: number
  /** Writes that ended with an error or a timeout. */
  readonly failed: number
  /** The longest time from the acknowledgement of a write to its watch event. */
  readonly watchDelayMs: number
  readonly missedEvents: number
  readonly lostLeases: number
}

/** What all clients felt during an operation. */
export interface Felt {
  /** For each member, the longest time in which it served no read. */
  readonly unavailableMs: readonly number[]
  /** The client with all endpoints. */
  readonly all: ClientFigures
  /** For each member, the client with only its endpoint. */
  readonly one: readonly ClientFigures[]
  /** Acknowledged writes that a member does not have afterwards. */
  readonly lostWrites: number
}

export interface ClientsSetting extends Pick<ClientSetup, 'binaries' | 'watchRetries'> {
  readonly addresses: readonly string[]
  readonly tls: ClientTls
}

export const prepareClients = async (lab: Lab, members: number, version: string): Promise<ClientsSetting> => {
  // grpc-proxy refuses a certificate with a common name.
  const { 'client-cert': cert = '', 'client-key': key = '' } = await clientCertificate(lab, '/O=clients')
  return {
    binaries: fetchBinaries(version),
    addresses: lab.hosts.slice(0, members).map(({ address }) => address),
    tls: { ca: await readFile(lab.ca.certFile, 'utf8'), cert, key },
  }
}

interface Writes {
  readonly acknowledgedAt: ReadonlyMap<string, number>
  readonly failed: number
  readonly gapMs: number
}

/** Runs `work` while the clients are busy, and returns its result with their figures. */
export const withClients = async <T>(
  setting: ClientsSetting,
  work: () => Promise<T>,
): Promise<{ readonly result: T; readonly felt: Felt }> => {
  const { binaries, watchRetries, addresses, tls } = setting
  const prefix = `${randomUUID()}/`
  const endpoints = addresses.map((address) => `https://${address}:2379`)
  const directory = await mkdtemp(join(tmpdir(), 'etcd-deploy-clients-'))
  const clients: EtcdClient[] = []
  try {
    // Every client watches the keys of the client with all endpoints, which writes throughout.
    const setup = {
      binaries,
      watchRetries,
      tlsFlags: await writeTlsFiles(directory, tls),
      watched: `${prefix}0/`,
    }
    for (const own of [endpoints, ...endpoints.map((endpoint) => [endpoint])])
      clients.push(await startEtcdClient(setup, own))
    await awaitWatches(clients, `${setup.watched}ready`)

    const probes = endpoints.map((endpoint) => watchAvailability(endpoint, tls))
    const writers = clients.map((client, at) =>
      keepWriting(client, `${prefix}${at}/`, WRITE_EVERY_MS[at === 0 ? 'all' : 'one']),
    )
    const [outcome] = await Promise.allSettled([work()])
    const [unavailableMs, writes] = await Promise.all([
      Promise.all(probes.map((stop) => stop())),
      Promise.all(writers.map((stop) => stop())),
    ])
    if (outcome.status === 'rejected') throw outcome.reason
    const [all, ...one] = await Promise.all(
      clients.map((client, at) => figuresOf(client, writes[at]!, writes[0]!.acknowledgedAt)),
    )
    const felt = { unavailableMs, all: all!, one, lostWrites: await countLost(setting, prefix, writes) }
    return { result: outcome.value, felt }
  } finally {
    for (const client of clients) client.close()
    await rm(directory, { recursive: true })
  }
}

const writeTlsFiles = (directory: string, { ca, cert, key }: ClientTls): Promise<readonly string[]> =>
  Promise.all(
    Object.entries({ cacert: ca, cert, key }).map(async ([flag, pem]) => {
      await writeFile(join(directory, flag), pem)
      return `--${flag}=${join(directory, flag)}`
    }),
  )

const awaitWatches = async (clients: readonly EtcdClient[], key: string): Promise<void> => {
  const areOpen = await pollFor(async () => {
    await Promise.all(clients.map((client) => client.put(key)))
    return clients.every(({ deliveredAt }) => deliveredAt.has(key)) || undefined
  }, CATCH_UP_MS)
  if (!areOpen) throw new Error('a watch delivered no event before the operation began')
}

/** Writes at a fixed rate without waiting for earlier writes, like an application with many requests. */
const keepWriting = (client: EtcdClient, prefix: string, everyMs: number): (() => Promise<Writes>) => {
  const startedAt = performance.now()
  const acknowledgedAt = new Map<string, number>()
  const writes: Promise<unknown>[] = []
  const timer = setInterval(() => {
    const key = `${prefix}${writes.length}`
    writes.push(
      client.put(key).then(
        () => acknowledgedAt.set(key, performance.now()),
        () => {},
      ),
    )
  }, everyMs)
  return async () => {
    clearInterval(timer)
    const stoppedAt = performance.now()
    await Promise.all(writes)
    const gapMs = longestGap([startedAt, ...acknowledgedAt.values(), stoppedAt])
    return { acknowledgedAt, failed: writes.length - acknowledgedAt.size, gapMs }
  }
}

const figuresOf = async (
  client: EtcdClient,
  { acknowledgedAt, failed, gapMs }: Writes,
  watched: Writes['acknowledgedAt'],
): Promise<ClientFigures> => {
  const { deliveredAt } = client
  const missing = (): number => [...watched.keys()].filter((key) => !deliveredAt.has(key)).length
  await pollFor(() => missing() === 0 || undefined, CATCH_UP_MS)
  const delayMs = [...watched].reduce(
    (most, [key, at]) => Math.max(most, (deliveredAt.get(key) ?? 0) - at),
    0,
  )
  return {
    gapMs,
    written: acknowledgedAt.size,
    failed,
    watchDelayMs: Math.round(delayMs),
    missedEvents: missing(),
    lostLeases: (await client.holdsLease()) ? 0 : 1,
  }
}

/** Counts the acknowledged writes that are missing on at least one member. */
const countLost = async (
  { addresses, tls }: ClientsSetting,
  prefix: string,
  writes: readonly Writes[],
): Promise<number> => {
  const held = await Promise.all(addresses.map((address) => readBack(address, tls, prefix)))
  return writes
    .flatMap(({ acknowledgedAt }) => [...acknowledgedAt.keys()])
    .filter((key) => held.some((kept) => !kept.has(key))).length
}
