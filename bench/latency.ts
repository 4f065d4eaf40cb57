/** Compares `latencies` and `commit-latencies` with a warm client, and counts the round trips of `health`. */
import type { SecureContextOptions } from 'node:tls'
import { olderAction } from '../__tests__/e2e/support/older-action.js'
import type { Lab } from '../lab/lab.js'
import { type Bundle, type Bundles, bundlesOf } from './bundles.js'
import { COUNTING_DELAYS_MS } from './delay-proxy.js'
import { delayed, straight } from './ssh-routes.js'
import { median } from './figures.js'
import { withPeerDelay } from './peer-delay.js'
import { type ReadAndWrite, timeWarmClient } from './warm-client.js'

/** The last release that timed no reads of its own. */
const BASELINE = '1.0.0'
const PEER_RTT_MS = 20

interface LatencyBench {
  readonly lab: Lab
  readonly version: string
  readonly bundles: Bundles
  readonly tls: SecureContextOptions
}

interface LatencyCase {
  readonly rttMs: number
  readonly peerRttMs: number
  readonly hasCaKey: boolean
  readonly rounds: number
}

/** The lower limits catch a value that measured something other than a request through raft. */
const isAccurate = (ms: number, warmMs: number, peerRttMs: number): boolean =>
  ms <= 2 * warmMs + 1 && ms >= Math.max(warmMs / 5, 0.9 * peerRttMs)

const printCheck = (holds: boolean, text: string): boolean => {
  console.log(`${holds ? 'ok  ' : 'MISS'} ${text}`)
  return holds
}

const compareWithWarmClient = async (
  { lab, version, bundles, tls }: LatencyBench,
  { rttMs, peerRttMs, hasCaKey, rounds }: LatencyCase,
): Promise<boolean> => {
  const doors = rttMs === 0 ? straight(lab, 3) : await delayed(lab, 3, rttMs)
  const members = lab.hosts.slice(0, 3).map(({ address }) => ({
    endpoint: `https://${address}:2379`,
    ours: [] as ReadAndWrite[],
    warm: [] as ReadAndWrite[],
  }))
  try {
    const inputs = { ...(await doors.inputs(version)), operation: 'health', 'commit-probe': '7' }
    for (let round = 0; round < rounds; round++) {
      const { outputs } = await bundles.act(hasCaKey ? inputs : { ...inputs, 'ca-key': '' }, 'ours')
      const reads = JSON.parse(outputs['latencies']!) as Record<string, number>
      const writes = JSON.parse(outputs['commit-latencies']!) as Record<string, { p50: number }>
      for (const { endpoint, ours, warm } of members) {
        ours.push({ read: reads[endpoint]!, write: writes[endpoint]!.p50 })
        warm.push(await timeWarmClient(endpoint, tls))
      }
    }
  } finally {
    await doors.close()
  }
  const title = `${rttMs} ms to the hosts, ${peerRttMs} ms between members, ${hasCaKey ? 'with' : 'without'} ca-key`
  const results = (['read', 'write'] as const).map((kind) => {
    const medianOf = (all: readonly ReadAndWrite[]): number => median(all.map((one) => one[kind]))
    const pairs = members.map(({ ours, warm }) => [medianOf(ours), medianOf(warm)] as const)
    return printCheck(
      pairs.every(([ours, warm]) => isAccurate(ours, warm, peerRttMs)),
      `${kind}, ${title}: ${pairs.map(([ours, warm]) => `${ours.toFixed(2)} (${warm.toFixed(2)})`).join(', ')}`,
    )
  })
  return results.every(Boolean)
}

const countHealthTrips = async ({ lab, version, bundles }: LatencyBench, bundle: Bundle): Promise<number> => {
  const health = { operation: 'health', 'ca-key': '', 'max-latency': '1s' }
  const counts: number[] = []
  for (const delayMs of COUNTING_DELAYS_MS) {
    const trips = { count: 0 }
    const doors = await delayed(lab, 3, delayMs, trips)
    await bundles.act({ ...(await doors.inputs(version)), ...health }, bundle).finally(() => doors.close())
    counts.push(trips.count)
  }
  return Math.min(...counts)
}

/** Deploys three members, and prints each comparison. Returns whether all of them hold. */
export const measureLatency = async (lab: Lab, version: string): Promise<boolean> => {
  const baseline = await olderAction(BASELINE)
  try {
    const bundles = bundlesOf(baseline.options.dist)
    const inputs = await straight(lab, 3).inputs(version)
    await lab.command('reset', 'all')
    await bundles.act(inputs, 'ours')
    const fileOf = (flag: string): Promise<string> =>
      lab.on(1, `cat "$(systemctl cat etcd | grep -o -e '--${flag}=[^ ]*' | cut -d= -f2)"`)
    const tls = { ca: inputs['ca-cert']!, cert: await fileOf('cert-file'), key: await fileOf('key-file') }
    const bench = { lab, version, bundles, tls }
    const results: boolean[] = []
    const compare = async (one: Omit<LatencyCase, 'hasCaKey'>): Promise<void> => {
      for (const hasCaKey of [true, false])
        results.push(await compareWithWarmClient(bench, { ...one, hasCaKey }))
    }
    console.log('Latency of each member in ms: exported (warm client)')
    for (const rttMs of [0, 100]) await compare({ rttMs, peerRttMs: 0, rounds: 3 })
    const [ours, before] = [await countHealthTrips(bench, 'ours'), await countHealthTrips(bench, 'against')]
    results.push(printCheck(ours <= before, `health takes ${ours} round trips, and ${before} in ${BASELINE}`))
    await withPeerDelay(lab, PEER_RTT_MS, () => compare({ rttMs: 100, peerRttMs: PEER_RTT_MS, rounds: 1 }))
    return results.every(Boolean)
  } finally {
    await baseline.remove()
  }
}
