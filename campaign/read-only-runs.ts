/** Checks that a run that only reads the cluster does not stall its clients. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Cluster } from './cluster.js'
import { metricsAt } from './etcd.js'
import { assertNone } from './violations.js'

export const isReadOnly = (operation: string): boolean =>
  /^(?:plan|health$|status$|diagnose$|snapshots$|backup$)/.test(operation)

/** A member applies no write during any of these, however short they are with the campaign's few keys. */
const BLOCKING_COUNTERS = [
  'process_start_time_seconds',
  'etcd_mvcc_hash_duration_seconds_count',
  'etcd_mvcc_hash_rev_duration_seconds_count',
  'etcd_disk_backend_defrag_duration_seconds_count',
]

/** etcd's default election timeout. */
const LONGEST_WRITE_MS = 1000
const WRITE_EVERY_MS = 100

/** Returns the lines of etcd's metrics that count blocking work. Throws if one is missing. */
export const blockingCounters = (metrics: string): readonly string[] =>
  BLOCKING_COUNTERS.map((name) => {
    const line = new RegExp(`^${name} \\S+$`, 'm').exec(metrics)?.[0]
    if (line === undefined) throw new Error(`a member did not report ${name}`)
    return line
  })

const readCounters = async (cluster: Cluster): Promise<readonly string[]> => {
  const lines = cluster.desired.members.map(async (host) =>
    blockingCounters(await metricsAt(cluster.candidateEndpoints(host))).map(
      (line) => `host ${host}: ${line}`,
    ),
  )
  return (await Promise.all(lines)).flat()
}

/** Writes through each member while `run` runs. Returns the writes that failed or took too long. */
const stallsDuring = async (cluster: Cluster, run: () => Promise<unknown>): Promise<readonly string[]> => {
  const stalls: string[] = []
  let isRunning = true
  const writers = cluster.desired.members.map((host) =>
    cluster.withMember(host, async (member) => {
      while (isRunning) {
        await member
          .call('KV/Put', { 1: `read-only/${host}` }, LONGEST_WRITE_MS)
          .catch((error: unknown) => stalls.push(`a write through host ${host}: ${String(error)}`))
        await sleep(WRITE_EVERY_MS)
      }
    }),
  )
  await run().finally(() => {
    isRunning = false
    return Promise.all(writers)
  })
  return stalls
}

/** Runs `run` on a cluster whose members all serve, and returns its result. Throws a Violation. */
export const runBesideWriters = async <T>(
  cluster: Cluster,
  name: string,
  run: () => Promise<T>,
): Promise<T> => {
  if (cluster.context.ignored.includes('stalled-client')) return run()
  const before = await readCounters(cluster)
  let result: T
  const watch = () => stallsDuring(cluster, async () => (result = await run()))
  // All hosts share this machine's cores, so a slow write counts only if the same run causes another.
  const stalls = (await watch()).length > 0 ? await watch() : []
  const blocked = (await readCounters(cluster)).filter((line) => !before.includes(line))
  assertNone(
    'stalled-client',
    [...blocked, ...stalls].map((evidence) => `${name}, ${evidence}`),
  )
  return result!
}
