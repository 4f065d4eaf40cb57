/**
 * Compares health checks with what independent clients get from the same cluster. If the clients lose a
 * capability, each check must fail, warn about it, or list it as not checked.
 */
import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { type Connection, connectionTo, headerOf, type Endpoint } from './etcd.js'

/**
 * - `connect`: a new client can connect to each member.
 * - `write`: a write commits through each member that accepts connections.
 * - `read`: those members return the same keys, including the ones just written.
 * - `rejoin`: a member commits writes again after a restart.
 */
export const CAPABILITIES = ['connect', 'write', 'read', 'rejoin'] as const
export type Capability = (typeof CAPABILITIES)[number]

/** The kinds of warnings and unchecked rules that tell a reader not to rely on a capability. */
const CAVEATS: Readonly<Record<Capability, Record<'warnings' | 'unchecked', readonly string[]>>> = {
  connect: { warnings: ['client-port', 'peer-link'], unchecked: ['client-port'] },
  write: { warnings: [], unchecked: ['writes'] },
  read: { warnings: [], unchecked: ['data'] },
  rejoin: {
    warnings: ['peer-link', 'boot', 'certificates', 'disk-full', 'raft', 'restarts', 'settings'],
    unchecked: ['peer-link'],
  },
}

export interface HealthCheckResult {
  readonly mode: string
  readonly findings: readonly { readonly kind: string; readonly severity: string }[]
  /** The kinds of the rules that it lists as not checked. */
  readonly unchecked: readonly string[]
}

export interface ClusterUnderTest {
  /** The client endpoint of every member. */
  readonly members: readonly Endpoint[]
  /** `restart` resolves once the old process has ended, and must not wait for the new one to serve. */
  readonly restartable: { readonly member: Endpoint; readonly restart: () => Promise<unknown> }
}

export interface Comparison {
  /** The capabilities that were tested and are lost. */
  readonly lost: readonly Capability[]
  /** A sentence for each check that passes without a caveat although a capability is lost. */
  readonly violations: readonly string[]
}

/** A single failure may come from an election or a busy machine. */
const ATTEMPTS = 3
const REJOIN_ATTEMPTS = 10
const RETRY_PAUSE_MS = 1000
const REQUEST_MS = 5000

const ALL_KEYS = { 1: '\0', 2: '\0' }

/** Each attempt opens a new connection. Resolves with the last error if all fail. */
const attempt = async <T>(
  member: Endpoint,
  work: (connection: Connection) => Promise<T>,
  attemptsLeft = ATTEMPTS,
): Promise<T | Error> => {
  const connection = connectionTo(() => [member])
  try {
    return await work(connection)
  } catch (error) {
    if (attemptsLeft === 1) return new Error(`${member.url}: ${String(error)}`)
  } finally {
    connection.close()
  }
  await sleep(RETRY_PAUSE_MS)
  return attempt(member, work, attemptsLeft - 1)
}

const isError = (result: unknown): result is Error => result instanceof Error

const ping = (member: Endpoint) => attempt(member, (connection) => connection.ping())

const write = (member: Endpoint, attempts?: number): Promise<bigint | Error> =>
  attempt(
    member,
    async (connection) => {
      const reply = await connection.call('KV/Put', { 1: `client/${randomUUID()}`, 2: 'written' }, REQUEST_MS)
      return headerOf(reply).revision
    },
    attempts,
  )

const readAllKeys = (member: Endpoint, revision: bigint): Promise<string | Error> =>
  attempt(member, async (connection) => {
    const reply = await connection.call('KV/Range', { ...ALL_KEYS, 4: revision }, REQUEST_MS)
    return JSON.stringify(reply.messages(2).map((pair) => [pair.text(1), pair.text(5)]))
  })

const connectableMembers = async ({ members }: ClusterUnderTest): Promise<readonly Endpoint[]> => {
  const replies = await Promise.all(members.map(ping))
  return members.filter((_, index) => !isError(replies[index]))
}

/** Each test resolves with the evidence that its capability is lost, or else with undefined. */
const TESTS: Readonly<Record<Capability, (cluster: ClusterUnderTest) => Promise<Error | undefined>>> = {
  connect: async ({ members }) => (await Promise.all(members.map(ping))).find(isError),

  write: async (cluster) =>
    (await Promise.all((await connectableMembers(cluster)).map((member) => write(member)))).find(isError),

  read: async (cluster) => {
    const members = await connectableMembers(cluster)
    const revisions = await Promise.all(members.map((member) => write(member)))
    // The revision is fixed, because other clients may be writing.
    const newest = revisions.reduce<bigint>((max, one) => (isError(one) || one < max ? max : one), 0n)
    const contents = await Promise.all(members.map((member) => readAllKeys(member, newest)))
    const areEqual = new Set(contents).size <= 1
    return contents.find(isError) ?? (areEqual ? undefined : new Error('the members return different keys'))
  },

  rejoin: async ({ restartable: { member, restart } }) => {
    // A member that commits nothing now cannot show what a restart does.
    if (isError(await write(member))) return undefined
    await restart()
    return [await write(member, REJOIN_ATTEMPTS)].find(isError)
  },
}

const vouchesFor = (capability: Capability, { findings, unchecked }: HealthCheckResult): boolean =>
  !findings.some(
    ({ kind, severity }) => severity === 'error' || CAVEATS[capability].warnings.includes(kind),
  ) && !unchecked.some((kind) => CAVEATS[capability].unchecked.includes(kind))

/**
 * Tests the capabilities that any of `checks` vouches for, and those in `alsoTest`. The others cannot cause a
 * violation, and a restart could make their fault permanent. Writes keys, and may restart a member.
 */
export const compareWithClients = async (
  cluster: ClusterUnderTest,
  checks: readonly HealthCheckResult[],
  alsoTest: readonly Capability[] = [],
): Promise<Comparison> => {
  const lost: Capability[] = []
  const violations: string[] = []
  for (const capability of CAPABILITIES) {
    const vouching = checks.filter((check) => vouchesFor(capability, check))
    const isNeeded = vouching.length > 0 || alsoTest.includes(capability)
    const evidence = isNeeded ? await TESTS[capability](cluster) : undefined
    if (evidence === undefined) continue
    lost.push(capability)
    for (const { mode } of vouching)
      violations.push(`${mode} passes without a caveat, but "${capability}" fails: ${evidence.message}`)
  }
  return { lost, violations }
}
