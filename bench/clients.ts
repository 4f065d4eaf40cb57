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
import {
  acknowledged,
  startOfLongestGap,
  writeAtRate,
  writeFast,
  type WriteFigures,
  writeFigures,
  type Writes,
} from './writers.js'

const WRITE_EVERY_MS = { all: 20, one: 100 } as const
/** How long a watch may take to catch up after the operation, before its events count as missed. */
const CATCH_UP_MS = 30_000

/** What one client felt during an operation. */
export interface ClientFigures extends WriteFigures {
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
  /** A second client with all endpoints, which writes as fast as it can. */
  readonly fast?: ClientFigures
  /** Acknowledged writes that a member does not have afterwards. */
  readonly lostWrites: number
}

export interface ClientsSetting extends Pick<ClientSetup, 'binaries' | 'watchRetries'> {
  readonly addresses: readonly string[]
  readonly tls: ClientTls
  readonly withFastClient?: boolean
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

/**
 * Runs `work` while the clients are busy, and returns its result with their figures. `fastGapAt` is the start
 * of the last client's longest write gap as a value of `Date.now()`; the fast client, if any, is the last.
 */
export const withClients = async <T>(
  setting: ClientsSetting,
  work: () => Promise<T>,
): Promise<{ readonly result: T; readonly felt: Felt; readonly fastGapAt: number }> => {
  const { binaries, watchRetries, addresses, tls, withFastClient } = setting
  const prefix = `${randomUUID()}/`
  const endpoints = addresses.map((address) => `https://${address}:2379`)
  const directory = await mkdtemp(join(tmpdir(), 'etcd-deploy-clients-'))
  const clients: EtcdClient[] = []
  try {
    // Every client watches the keys of the first client, which writes throughout.
    const setup = {
      binaries,
      watchRetries,
      tlsFlags: await writeTlsFiles(directory, tls),
      watched: `${prefix}0/`,
    }
    const paced = [endpoints, ...endpoints.map((endpoint) => [endpoint])]
    for (const own of withFastClient ? [...paced, endpoints] : paced)
      clients.push(await startEtcdClient(setup, own))
    await awaitWatches(clients, `${setup.watched}ready`)

    const probes = endpoints.map((endpoint) => watchAvailability(endpoint, tls))
    const writers = clients.map(({ put }, at) =>
      at === paced.length
        ? writeFast(put, `${prefix}${at}/`)
        : writeAtRate(put, `${prefix}${at}/`, WRITE_EVERY_MS[at === 0 ? 'all' : 'one']),
    )
    const [outcome] = await Promise.allSettled([work()])
    const [unavailableMs, writes] = await Promise.all([
      Promise.all(probes.map((stop) => stop())),
      Promise.all(writers.map((stop) => stop())),
    ])
    if (outcome.status === 'rejected') throw outcome.reason
    const figures = await Promise.all(clients.map((client, at) => figuresOf(client, writes[at]!, writes[0]!)))
    const felt = {
      unavailableMs,
      all: figures[0]!,
      one: figures.slice(1, paced.length),
      ...(withFastClient && { fast: figures.at(-1)! }),
      lostWrites: await countLost(setting, prefix, writes),
    }
    const fastGapAt = performance.timeOrigin + startOfLongestGap(writes.at(-1)!)
    return { result: outcome.value, felt, fastGapAt }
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
    await Promise.all(clients.map((client) => client.put(key, CATCH_UP_MS)))
    return clients.every(({ deliveredAt }) => deliveredAt.has(key)) || undefined
  }, CATCH_UP_MS)
  if (!areOpen) throw new Error('a watch delivered no event before the operation began')
}

const figuresOf = async (client: EtcdClient, own: Writes, ofFirst: Writes): Promise<ClientFigures> => {
  const { deliveredAt } = client
  const watched = acknowledged(ofFirst)
  const missing = (): number => watched.filter(({ key }) => !deliveredAt.has(key)).length
  await pollFor(() => missing() === 0 || undefined, CATCH_UP_MS)
  const delayMs = watched.reduce(
    (most, { key, endedAt }) => Math.max(most, (deliveredAt.get(key) ?? 0) - endedAt),
    0,
  )
  return {
    ...writeFigures(own),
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
  return writes.flatMap(acknowledged).filter(({ key }) => held.some((kept) => !kept.has(key))).length
}
