import { randomBytes } from 'node:crypto'
import type { Agent } from 'node:http'
import type { EtcdLogin } from '../../cluster/access.js'
import {
  leaseGrant,
  leaseRevoke,
  putLeased,
  type EtcdctlAccess,
  type EtcdctlCommand,
  type RunEtcdctl,
} from '../../etcd/etcdctl.js'
import { toAnswer, parseLeaseGrant } from '../../etcd/replies.js'
import { Failure, errorSentence, withoutStop } from '../../failure.js'
import { describeEndpoint } from '../../health/verdict.js'
import { gatewayWriter, type LeasedWriter } from '../gateway.js'
import { type Percentiles, percentilesOf } from './percentiles.js'

export interface CommitProbe {
  /** The login for the gateway; `fallback` has its own. */
  readonly login?: EtcdLogin | undefined
  /** Client URL of the member to write through. */
  readonly endpoint: string
  /** Name of that member; empty if it is not known. */
  readonly name: string
  /** The number of keys to write; at least 1. */
  readonly count: number
  /**
   * The agent that connects to the endpoint with a client certificate, directly or through a host. The probe
   * destroys it. Undefined if the runner has no client certificate.
   */
  readonly agent: Agent | undefined
  /** etcdctl with its own client certificate, used if there is no agent, no forwarding or no gateway. */
  readonly fallback: { readonly run: RunEtcdctl; readonly access: EtcdctlAccess }
  /** etcd's own request timeout in milliseconds; absent for the default. */
  readonly requestMs?: number
  readonly signal?: AbortSignal | undefined
}

/** Latencies of real commits, milliseconds. */
export interface CommitLatencies extends Percentiles {
  readonly endpoint: string
  /**
   * `gateway` times only the write, on an open connection. `etcdctl` includes a process start and a
   * handshake.
   */
  readonly method: 'gateway' | 'etcdctl'
  /** The reason why the gateway was not used, as a clause; empty if it was. */
  readonly reason: string
}

/**
 * Times `count` leased writes through one member, one at a time, by etcd's JSON gateway or else etcdctl. Then
 * revokes the lease and destroys `agent`. Throws Failure if the lease or a write fails, or the reason of an
 * abort.
 */
export const measureCommitLatency = async (probe: CommitProbe): Promise<CommitLatencies> => {
  const { endpoint, agent, fallback } = probe
  const viaEtcdctl = async (reason: string): Promise<CommitLatencies> => {
    const writer = etcdctlWriter(fallback)
    const lease = await writer.grant(leaseSeconds(probe)).catch((error: unknown) => {
      throw writeFailure(probe, error)
    })
    return { endpoint, method: 'etcdctl', reason, ...(await timeWrites(probe, writer, lease)) }
  }
  if (!agent) return viaEtcdctl('this machine has no client certificate that every member accepts')

  try {
    const writer = gatewayWriter(agent, endpoint, probe.requestMs, probe.login)
    const lease = await writer.grant(leaseSeconds(probe)).catch((error: unknown) => {
      return { unusable: errorSentence(error) }
    })
    if (typeof lease !== 'string') return await viaEtcdctl(lease.unusable)
    return { endpoint, method: 'gateway', reason: '', ...(await timeWrites(probe, writer, lease)) }
  } finally {
    agent.destroy()
  }
}

/** Returns a lease time that outlasts all writes on a slow disk. The keys expire with it if the run dies. */
const leaseSeconds = ({ count }: CommitProbe): number => 60 + Math.ceil(count / 2)

/** Writes the probe's keys, revokes their lease, and returns the percentiles of the write times. */
const timeWrites = async (probe: CommitProbe, writer: LeasedWriter, lease: string): Promise<Percentiles> => {
  const key = `etcd-deploy/probe/${randomBytes(8).toString('hex')}`
  const samples: number[] = []
  try {
    for (let index = 0; index < probe.count && !probe.signal?.aborted; index++) {
      const began = performance.now()
      await writer.put(`${key}/${index}`, 'x', lease)
      samples.push(performance.now() - began)
    }
  } catch (error) {
    throw writeFailure(probe, error)
  } finally {
    // The lease expires by itself if this fails.
    await writer.revoke(lease).catch(() => undefined)
  }
  probe.signal?.throwIfAborted()
  return percentilesOf(samples)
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

/** Builds the Failure for a lease or a write of the probe that did not succeed. */
const writeFailure = (probe: CommitProbe, cause: unknown): Failure =>
  new Failure({
    what: 'cannot write a key',
    where: describeEndpoint(probe),
    why: withoutStop(errorSentence(cause)),
    state: 'the keys written so far expire with their lease',
    next: 'look at the health of the cluster, its alarms and its disks',
    ...(probe.name === '' ? {} : { member: probe.name }),
    cause,
  })
