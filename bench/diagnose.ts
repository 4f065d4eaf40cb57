/**
 * Measures `diagnose` on a large database: runner memory, how its duration scales, and its effect on writes.
 */
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { peakMemoryOf } from '../__tests__/e2e/support/memory.js'
import { putMany } from '../__tests__/e2e/support/fill.js'
import { type Ask, base64, memberGateway } from '../__tests__/e2e/support/member-gateway.js'
import { clientCertificate } from '../__tests__/e2e/support/openssl.js'
import type { Lab } from '../lab/lab.js'
import { shownLog, start } from '../lab/runner.js'
import type { ReportDocument } from '../src/report/json.js'
import { bundlesOf } from './bundles.js'
import { OBJECT } from './databases.js'
import { median, ratios, spread } from './figures.js'

const MAX_MIB = 200
/**
 * The scan shares the lab's cores with all members. On two cores, the median was 1.7, and the slowest scan
 * took 2.3 times the median without a scan (docs/develop/benchmarks.md).
 */
const MAX_P99_RATIO = 2.3
/** The limit for the time per megabyte, relative to that of the smallest database. It allows for noise. */
const MAX_GROWTH = 1.25
const WRITE_EVERY_MS = 5

/** Writes until it is stopped. `p99` is that of the writes that began between two values of `Date.now()`. */
const timedWriter = (ask: Ask) => {
  const writes: { at: number; ms: number }[] = []
  const ended = new AbortController()
  const writing = (async () => {
    for (; !ended.signal.aborted; await sleep(WRITE_EVERY_MS)) {
      const [at, began] = [Date.now(), performance.now()]
      await ask('/v3/kv/put', { key: base64('/writer/key'), value: base64('value') })
      writes.push({ at, ms: performance.now() - began })
    }
  })()
  const p99 = (from: number, to: number): number => {
    const times = writes.flatMap(({ at, ms }) => (at >= from && at <= to ? ms : [])).sort((a, b) => a - b)
    return times[Math.floor(0.99 * times.length)] ?? NaN
  }
  return { p99, stop: () => (ended.abort(), writing) }
}

/**
 * Runs `diagnose` under write load, then keeps writing for as long as the database scan took, as a baseline.
 */
const diagnoseOnce = async (inputs: Readonly<Record<string, string>>, ask: Ask, keys: number) => {
  const writer = timedWriter(ask)
  const node = join(import.meta.dirname, 'yielding-node.sh')
  const { result, peakMib } = await peakMemoryOf(await start({ ...inputs, operation: 'diagnose' }, { node }))
  const { diagnosis, timings } = result.report as ReportDocument
  const readMs = timings.at(-1)!.ms
  await sleep(readMs).finally(writer.stop)
  // A scan that missed keys would look fast.
  if ((diagnosis?.database?.keys ?? 0) < keys) throw new Error(shownLog(result))
  const { endedAt, tookMs } = result
  const [during, alone] = [writer.p99(endedAt - readMs, endedAt), writer.p99(endedAt, Infinity)]
  return { peakMib, tookMs, readMs, during, alone }
}

/**
 * Measures three members at each size, smallest first. Prints the results, and returns whether all are in
 * limits.
 */
export const measureDiagnose = async (
  lab: Lab,
  version: string,
  sizes: readonly { readonly mb: number; readonly rounds: number }[],
): Promise<boolean> => {
  await lab.command('reset', 'all')
  const inputs = await lab.inputs([1, 2, 3], version)
  await bundlesOf(undefined).act(inputs, 'ours')
  const { 'client-cert': cert = '', 'client-key': key = '' } = await clientCertificate(lab)
  const { ask, close } = memberGateway(
    lab.hosts[0]!.address,
    { ca: inputs['ca-cert']!, cert, key },
    { timeoutMs: 60_000 },
  )
  let [keys, firstMsPerMb, holds] = [0, 0, true]
  for (const { mb, rounds } of sizes) {
    const from = keys
    keys = mb * OBJECT.inMb
    await putMany(ask, keys - from, (n) => `/bench/${n % 8}/${n % 997}/${from + n}`, OBJECT.value)
    const found: Awaited<ReturnType<typeof diagnoseOnce>>[] = []
    for (let round = 0; round < rounds; round++) found.push(await diagnoseOnce(inputs, ask, keys))
    const all = (field: keyof (typeof found)[number]) => found.map((one) => one[field])
    firstMsPerMb ||= median(all('readMs')) / mb
    const figures = [
      ['memory', Math.max(...all('peakMib')) / MAX_MIB, 1, `${spread(all('peakMib'))} MiB of ${MAX_MIB}`],
      [
        `time for each MB, over that at ${sizes[0]?.mb} MB`,
        median(all('readMs')) / mb / firstMsPerMb,
        MAX_GROWTH,
        `${spread(all('readMs'))} ms to read, ${spread(all('tookMs'))} ms in all`,
      ],
      [
        "a writer's p99 during the reading, over that without it",
        median(ratios(all('during'), all('alone'))),
        MAX_P99_RATIO,
        `${spread(all('during'), 1)} ms and ${spread(all('alone'), 1)} ms`,
      ],
    ] as const
    console.log(`diagnose, ${mb} MB in ${keys} keys:`)
    for (const [what, ratio, limit, detail] of figures) {
      console.log(`  ${what}: ${ratio.toFixed(2)}, limit ${limit} (${detail})`)
      holds &&= ratio < limit
    }
  }
  close()
  return holds
}
