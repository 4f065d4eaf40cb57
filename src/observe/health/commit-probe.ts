/** Measures commit latency for the `commit-probe` input, by timing real writes of leased keys. */

import { randomBytes } from 'node:crypto'
import type { Agent } from 'node:http'
import type { Duplex } from 'node:stream'
import type { EtcdLogin } from '../../cluster/auth/access.js'
import {
  consensusTimeoutMs,
  leaseGrant,
  leaseRevoke,
  putLeased,
  type EtcdctlAccess,
  type EtcdctlCommand,
  type RunEtcdctl,
  DEFAULT_REQUEST_MS,
} from '../../etcd/api/etcdctl.js'
import { toAnswer, parseLeaseGrant } from '../../etcd/api/replies.js'
import { Failure, errorSentence, withoutPeriod } from '../../failure.js'
import { describeEndpoint } from '../../health/verdict.js'
import { untilAborted } from '../../time/abort.js'
import { gatewayErrorMessage, gatewayWriter, type GatewayWriter, type LeasedWriter } from '../gateway.js'
import { type Percentiles, percentilesOf } from './percentiles.js'
import { PipelineRefused, timePipelined, type Timings } from './pipeline.js'

/** Connections to an endpoint with a client certificate, direct or through a host. The probe closes them. */
export interface GatewayRoute {
  readonly agent: Agent
  readonly connect: () => Promise<Duplex>
}

export interface CommitProbe {
  /** The login for the gateway; `fallback` has its own. */
  readonly login?: EtcdLogin | undefined
  /** Client URL of the member to write through. */
  readonly endpoint: string
  /** Name of that member; empty if it is not known. */
  readonly name: string
  /** The number of keys to write; at least 1. */
  readonly count: number
  /** Absent if the runner has no client certificate. */
  readonly gateway?: GatewayRoute | undefined
  /** etcdctl with its own client certificate, for use if the gateway is unavailable. */
  readonly fallback: {
    readonly run: RunEtcdctl
    readonly access: EtcdctlAccess
    /** Times one write on the member's host, in milliseconds; absent if etcdctl runs on the CI machine. */
    readonly timeWrite?: (key: string, lease: string) => Promise<number | undefined>
  }
  /** etcd's own request timeout in milliseconds; absent for the default. */
  readonly requestMs?: number
  readonly signal?: AbortSignal | undefined
}

/** Latencies of real commits, in milliseconds. */
export interface CommitLatencies extends Percentiles {
  readonly endpoint: string
  readonly method: 'gateway' | 'etcdctl'
  /** The figures include the start of etcdctl, or some of the path from the runner. */
  readonly isUpperBound: boolean
  /** The reason why the gateway was not used, as a clause; empty if it was. */
  readonly reason: string
}

/**
 * Times `count` leased writes through one member, one at a time, by etcd's JSON gateway or else etcdctl. Then
 * revokes the lease. Throws Failure if the lease or a write fails, or the reason of an abort.
 */
export const measureCommitLatency = async (probe: CommitProbe): Promise<CommitLatencies> => {
  const { endpoint, gateway, fallback } = probe
  const viaEtcdctl = async (reason: string): Promise<CommitLatencies> => {
    const writer = etcdctlWriter(fallback)
    const lease = await writer.grant(leaseSeconds(probe)).catch((error: unknown) => {
      throw writeFailure(probe, error)
    })
    const figures = await finishWrites(probe, timeEtcdctlWrites(probe, writer, lease), () =>
      writer.revoke(lease),
    )
    return { endpoint, method: 'etcdctl', reason, ...figures }
  }
  if (!gateway) return viaEtcdctl('this machine has no client certificate that every member accepts')

  try {
    const writer = gatewayWriter(gateway.agent, endpoint, probe.requestMs, probe.login)
    const lease = await writer.grant(leaseSeconds(probe)).catch((error: unknown) => {
      return { unusable: errorSentence(error) }
    })
    if (typeof lease !== 'string') return await viaEtcdctl(lease.unusable)
    const figures = await finishWrites(probe, timeGatewayWrites(probe, gateway, writer, lease), () =>
      writer.revoke(lease),
    )
    return { endpoint, method: 'gateway', reason: '', ...figures }
  } finally {
    gateway.agent.destroy()
  }
}

/** The lease must outlast all writes on a slow disk. The keys expire with it if the run dies. */
const leaseSeconds = ({ count }: CommitProbe): number => 60 + count

const PROBE_PREFIX = 'etcd-deploy/probe/'

const probeKeys = ({ count }: CommitProbe): string[] => {
  const prefix = `${PROBE_PREFIX}${randomBytes(8).toString('hex')}`
  return Array.from({ length: count }, (_, index) => `${prefix}/${index}`)
}

const finishWrites = async (
  probe: CommitProbe,
  writes: Promise<readonly Timings[]>,
  revoke: () => Promise<void>,
): Promise<Percentiles & Pick<CommitLatencies, 'isUpperBound'>> => {
  try {
    const timings = await writes
    return {
      ...percentilesOf(timings.flatMap(({ samples }) => samples)),
      isUpperBound: timings.some(({ isUpperBound }) => isUpperBound),
    }
  } catch (error) {
    probe.signal?.throwIfAborted()
    throw writeFailure(probe, error)
  } finally {
    // The lease expires by itself if this fails.
    await revoke().catch(() => undefined)
  }
}

/** TCP may wait for an acknowledgement after ten packets (RFC 6928), which would look like a slow write. */
const WRITES_PER_TRIP = 8

const timeGatewayWrites = async (
  probe: CommitProbe,
  { connect }: GatewayRoute,
  writer: GatewayWriter,
  lease: string,
): Promise<readonly Timings[]> => {
  const keys = probeKeys(probe)
  // Some releases grant a lease without a login, so only a write is sure to get the token.
  if (probe.login) await writer.put(keys[0]!, 'x', lease)
  // The response to the first request of a batch only starts the clock, so that request must be cheap.
  const clockStartRequest = { url: new URL('/version', probe.endpoint) }
  const timeoutMs = consensusTimeoutMs(probe.requestMs ?? DEFAULT_REQUEST_MS)
  const timings: Timings[] = []
  const connection = await connect()
  try {
    for (let trips = Math.ceil(keys.length / WRITES_PER_TRIP); trips > 0; trips--) {
      const puts = keys
        .splice(0, Math.ceil(keys.length / trips))
        .map((key) => writer.putRequest(key, 'x', lease))
      timings.push(
        await untilAborted(timePipelined(connection, [clockStartRequest, ...puts], timeoutMs), probe.signal),
      )
    }
    return timings
  } catch (error) {
    const message = error instanceof PipelineRefused && gatewayErrorMessage(error.json)
    throw message ? new Error(message) : error
  } finally {
    connection.destroy()
  }
}

const timeEtcdctlWrites = async (
  probe: CommitProbe,
  writer: LeasedWriter,
  lease: string,
): Promise<readonly Timings[]> => {
  const timings: Timings[] = []
  for (const key of probeKeys(probe)) {
    probe.signal?.throwIfAborted()
    const hostTimedMs = timings.at(-1)?.isUpperBound
      ? undefined
      : await probe.fallback.timeWrite?.(key, lease)
    const began = performance.now()
    if (hostTimedMs === undefined) await writer.put(key, 'x', lease)
    timings.push({
      samples: [hostTimedMs ?? performance.now() - began],
      isUpperBound: hostTimedMs === undefined,
    })
  }
  return timings
}

/** Returns a writer that starts etcdctl, and so a new connection, for each call. */
export const etcdctlWriter = ({ run, access }: CommitProbe['fallback']): LeasedWriter => {
  const call = async <T>({ argv, timeoutMs }: EtcdctlCommand, read: (stdout: string) => T): Promise<T> => {
    const answer = toAnswer(await run(argv, timeoutMs), read)
    if (!answer.ok) throw new Error(answer.reason)
    return answer.value
  }
  return {
    grant: (seconds) => call(leaseGrant(access, seconds), parseLeaseGrant),
    put: (key, value, lease) => call(putLeased(access, key, value, lease), () => undefined),
    revoke: (lease) => call(leaseRevoke(access, lease), () => undefined),
  }
}

const writeFailure = (probe: CommitProbe, cause: unknown): Failure =>
  new Failure({
    what: 'cannot write a key',
    where: describeEndpoint(probe),
    why: withoutPeriod(errorSentence(cause)),
    state: 'the keys written so far expire with their lease',
    // The gateway of 3.6 leaves out the prefix "etcdserver:".
    next: /(?:^|etcdserver: )permission denied/.test(errorSentence(cause))
      ? `give the user of this check the permission to write keys with the prefix ${PROBE_PREFIX} or leave out commit-probe`
      : 'check the health of the cluster, its alarms and its disks',
    ...(probe.name === '' ? {} : { member: probe.name }),
    cause,
  })
