/**
 * Runs the requests that read, change and test users on one member. etcdctl needs a process for each, so many
 * requests go through a forwarded gRPC connection instead. That needs SSH forwarding and, with TLS, a client
 * key on this machine. etcdctl runs whatever the connection has not completed, and so decides every failure.
 */
import { groupBy } from '../cluster/group-by.js'
import { isPlainUrl } from '../cluster/member.js'
import type { EtcdctlResult } from '../etcd/api/etcdctl.js'
import type { AuthRequest } from '../etcd/api/users.js'
import { errorClause } from '../failure.js'
import { type EtcdctlCall, runEtcdctlCalls } from '../host/users.js'
import type { ForwardedTls } from '../ssh/forward.js'
import { cachedTlsContext } from '../ssh/tls.js'
import type { ActivityReporter } from '../time/live.js'
import type { MemberSite } from './gateway.js'
import { RpcError, type TokenClient, tokenClient } from './token-client.js'

/** A request that is safe to repeat. */
export interface UserCall extends EtcdctlCall, AuthRequest {
  /** Adjacent calls for one user run in order. All others may run at the same time. */
  readonly user?: string
}

/** Runs calls, and returns their results in order. The results may end at the first call that fails. */
export type CallRunner = (calls: readonly UserCall[]) => Promise<readonly EtcdctlResult[]>

export interface CallOptions {
  /** Returns the client certificate for a call, if this machine has one. */
  readonly tlsFor?: (call: UserCall) => Promise<ForwardedTls | undefined> | ForwardedTls | undefined
  readonly activity?: Pick<ActivityReporter, 'set' | 'clear'> | undefined
  readonly debug?: ((line: string) => void) | undefined
}

/** The calls in one SSH command or connection. For a single batch, etcdctl is fast enough. */
const BATCH_CALLS = 16

/** The batches at a time. A password costs the member a bcrypt hash, which competes with its clients. */
const PARALLEL = { grpc: 8, etcdctl: 4, passwords: 2 }

const REQUEST_MS = 10_000

type Batch = readonly UserCall[]

/** `label` describes the calls for progress lines and errors, such as "read the users". */
export const callRunnerOn =
  (target: MemberSite, label: string, { tlsFor, activity, debug }: CallOptions = {}): CallRunner =>
  async (calls) => {
    const { member, site } = target
    const withEtcdctl: CallRunner = (batch) =>
      runEtcdctlCalls(site, { label, endpoint: member.clientUrl }, batch)
    if (calls.length <= BATCH_CALLS) return withEtcdctl(calls)
    const batches = splitIntoBatches(calls)
    const results = new Map<Batch, readonly EtcdctlResult[]>()
    const hashes = calls.some(({ login, setsPassword }) => login ?? setsPassword)
    const runRemaining = (run: CallRunner, parallel: number): Promise<void> =>
      whileTrue(
        batches.filter((batch) => !results.has(batch)),
        hashes ? PARALLEL.passwords : parallel,
        async (batch) => {
          results.set(batch, await run(batch))
          const done = [...results.values()].reduce((sum, { length }) => sum + length, 0)
          activity?.set(`${member.name}: ${label}, ${done} of ${calls.length} requests`, member.name)
          return results.get(batch)!.length === batch.length
        },
      )
    try {
      await runRemaining(grpcRunner(target, tlsFor), PARALLEL.grpc).catch((error: unknown) =>
        debug?.(`${member.name}: using etcdctl to ${label}: ${errorClause(error)}`),
      )
      await runRemaining(withEtcdctl, site.login ? PARALLEL.passwords : PARALLEL.etcdctl)
    } finally {
      activity?.clear(member.name)
    }
    const failedAt = batches.findIndex((batch) => results.get(batch)?.length !== batch.length)
    return batches.slice(0, failedAt < 0 ? undefined : failedAt + 1).flatMap((one) => results.get(one) ?? [])
  }

const splitIntoBatches = (calls: readonly UserCall[]): readonly Batch[] => {
  const batches: UserCall[][] = []
  for (const call of calls) {
    const last = batches.at(-1)
    const continuesUser = call.user !== undefined && call.user === last?.at(-1)?.user
    if (last && (last.length < BATCH_CALLS || continuesUser)) last.push(call)
    else batches.push([call])
  }
  return batches
}

/** Works on `parallel` items at a time until one returns false or rejects. Always waits for those begun. */
const whileTrue = async <T>(items: T[], parallel: number, work: (item: T) => Promise<boolean>) => {
  const workers = Array.from({ length: parallel }, async () => {
    try {
      while (items.length > 0 && (await work(items.shift()!)));
    } finally {
      items.length = 0
    }
  })
  await Promise.allSettled(workers)
  await Promise.all(workers)
}

/** Returns a runner that rejects unless etcd answers every call with success or its tolerated error. */
const grpcRunner = (
  { member: { clientUrl }, site }: MemberSite,
  tlsFor: CallOptions['tlsFor'],
): CallRunner => {
  const identityOf = ({ login, pair }: UserCall): string => login?.user ?? pair?.certificatePem ?? ''
  const newClient = async (call: UserCall): Promise<TokenClient> => {
    const login = call.pair ? undefined : (call.login ?? site.login)
    if (isPlainUrl(clientUrl)) return tokenClient(clientUrl, {}, login, site)
    const tls = await tlsFor?.(call)
    if (!tls) throw new Error('this machine has no client certificate for that')
    return tokenClient(clientUrl, { secureContext: cachedTlsContext(tls) }, login, site)
  }
  // A client keeps its token, so each user logs in only once.
  const clients = new Map<string, Promise<TokenClient>>()
  return async (batch) => {
    const results = new Map<UserCall, EtcdctlResult>()
    for (const calls of groupBy(batch, identityOf)) {
      const identity = identityOf(calls[0])
      if (!clients.has(identity)) clients.set(identity, newClient(calls[0]))
      const answers = await sendInOrder(await clients.get(identity)!, calls)
      calls.forEach((call, index) => results.set(call, answers[index]!))
    }
    return batch.map((call) => results.get(call)!)
  }
}

/** The results have the form of etcdctl's, so that one parser reads both. */
const sendInOrder = (client: TokenClient, calls: Batch): Promise<readonly EtcdctlResult[]> =>
  client
    .withConnection(REQUEST_MS, async (send) => {
      const results: EtcdctlResult[] = []
      for (const call of calls) {
        const result = await send(call.rpc).then(
          (reply) => ({ code: 0, stdout: JSON.stringify(reply), stderr: '' }),
          (error: unknown) => toleratedResult(call, error),
        )
        results.push(result)
      }
      return results
    })
    .catch((error: unknown) => {
      if (!(error instanceof RpcError && error.failedAt === 'login')) throw error
      return calls.map((call) => toleratedResult(call, error))
    })

const toleratedResult = ({ toleratedError }: UserCall, error: unknown): EtcdctlResult => {
  if (error instanceof RpcError && toleratedError !== undefined && error.message.includes(toleratedError))
    return { code: 1, stdout: '', stderr: `Error: ${error.message}\n` }
  throw error
}
