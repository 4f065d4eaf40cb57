import { syncBuiltinESMExports } from 'node:module'
import timers from 'node:timers/promises'
import * as fc from 'fast-check'
import { beforeEach, describe, expect, it, vi } from 'vitest'
import type { TargetCertificates } from '../../src/cluster/target.js'
import { DEFAULT_TIMEOUTS, parseVitalMetrics } from '../../src/etcd/api/vital-signs.js'
import type { HostReadings } from '../../src/health/host-readings.js'
import { failedReading } from '../../src/health/reading.js'
import type { MemberReadings } from '../../src/health/readings.js'
import type { HealthVerdict } from '../../src/health/verdict.js'
import type { HealthCollector } from '../../src/run/health/check.js'
import type { MetricsSource } from '../../src/run/health/metrics-sources.js'
import { withMetrics } from '../../src/run/health/metrics.js'
import type { Run } from '../../src/run/run.js'
import { parseHostReadings } from '../../src/observe/health/host-readings.js'
import { certificatesIn } from '../../src/pki/certificate.js'
import { DAY_MS } from '../../src/pki/issue.js'
import { expected, failed, good, IDS, ok, withStatus } from '../cluster/answers.fixture.js'
import { makeCa } from '../pki/openssl.js'
import { type Figures, metricsText, NOW } from './metrics.fixture.js'
import { verdictOn } from './readings.fixture.js'

const clock = { ms: 0 }

beforeEach(() => {
  vi.spyOn(performance, 'now').mockImplementation(() => clock.ms)
  vi.spyOn(timers, 'setTimeout').mockImplementation(async (ms = 0) => void (clock.ms += ms))
  syncBuiltinESMExports()
  return () => {
    vi.restoreAllMocks()
    syncBuiltinESMExports()
  }
})

const MONTH = 30 * 86_400
const MIB = 1024 ** 2
const GIB = 1024 ** 3

const severityOf = ({ findings }: HealthVerdict, kind: string): number =>
  Math.max(0, ...findings.map((one) => (one.kind !== kind ? 0 : one.severity === 'error' ? 2 : 1)))

interface Watch {
  /** Returns a member's metrics at `ms` after the first reading. */
  readonly figuresAt: (ms: number, isFaulty: boolean) => Figures
  /** The wait of the slowest read on the third member, which is the faulty one. */
  readonly waitMs?: number
  readonly electionMs?: number
  readonly wasReadOnHost?: true
  /** The members whose first reading times out. */
  readonly silentAtFirst?: readonly number[]
}

const PROBE_MS = 100

/** Runs the metrics collector on a simulated clock, and then the rules. */
const watch = async ({ figuresAt, waitMs = 0, electionMs = 1000, wasReadOnHost, silentAtFirst }: Watch) => {
  clock.ms = 0
  const cost = { processes: 0, laterReadings: 0 }
  let isLastRoundTrip = true
  const sources = IDS.map((id, index): MetricsSource => {
    const read = async () => {
      if (!isLastRoundTrip) cost.laterReadings++
      if (wasReadOnHost) cost.processes++
      const text = metricsText({ id, ...figuresAt(clock.ms, index === 2) })
      return ok({ text, now: NOW, receivedAt: clock.ms, ...(wasReadOnHost && { wasReadOnHost }) })
    }
    const first = silentAtFirst?.includes(index) ? Promise.resolve(failedReading('no answer')) : read()
    return { initialReading: () => first, readAgain: read, roundTrips: async () => (cost.processes++, []) }
  })
  clock.ms = PROBE_MS
  const base: HealthCollector = {
    from: 'hosts',
    everyMs: 0,
    probe: async () => ({ answers: good }),
    readDetails: async () => {
      await new Promise(setImmediate)
      isLastRoundTrip = false
      return { members: IDS.map(() => ({ timeouts: { heartbeatMs: electionMs / 10, electionMs } })) }
    },
  }
  const run = { desired: { endpoints: [], health: { timeoutMs: 0 } } } as unknown as Run
  const reads = [0, 0, waitMs].map((ms) => ({
    latencyMs: 1,
    latencyMethod: 'reads' as const,
    slowestReadMs: 1 + ms,
  }))
  const details = await withMetrics(run, base, { sources }).readDetails({
    verdict: verdictOn({}),
    passedFirstProbe: true,
    readLatencies: Promise.resolve(reads),
  })
  return { verdict: verdictOn(details), ...cost, watchedMs: clock.ms - PROBE_MS }
}

/**
 * One sync was slow before the check, and the next one begins with it. A disk that cannot keep up batches
 * several writes into each sync.
 */
const slowDisk = (syncMs: number, writeEveryMs: number, more: Partial<Watch> & Figures = {}) =>
  watch({
    figuresAt: (ms, isFaulty) => {
      const history = { uptimeSeconds: MONTH, fast: 1e8, ...more }
      const ended = (tookMs: number) => 1 + Math.floor((ms - tookMs) / Math.max(tookMs, writeEveryMs))
      return isFaulty
        ? { ...history, delayed: { ms: syncMs, count: 1 + ended(syncMs) } }
        : { ...history, fast: history.fast + ended(1) }
    },
    waitMs: syncMs / 2,
    ...more,
  })

/** From 4 ms to 8 s, evenly spread over the buckets of etcd's histogram. */
const SYNC_MS = fc.noBias(fc.integer({ min: 20, max: 129 })).map((power) => 2 ** (power / 10))

describe('a slow disk on a member with a month of fast syncs', () => {
  it.each([50, 120, 250, 400, 700, 1000, 2000, 4000, 8000])(
    'is reported at its onset with syncs of %i ms',
    async (ms) => {
      const { verdict } = await slowDisk(ms, 300)
      expect(verdict.findings).toMatchObject([{ kind: 'slow-disk', members: [verdict.endpoints[2]!.name] }])
    },
  )

  it('is reported without a delayed read if a slow sync ends during the probe', async () =>
    expect(severityOf((await slowDisk(50, 300, { waitMs: 0 })).verdict, 'slow-disk')).toBe(1))

  it.each([
    ['that member', [2]],
    ['every member', [0, 1, 2]],
  ])('is reported if the first reading of %s fails', async (_, silentAtFirst) =>
    expect(severityOf((await slowDisk(120, 100, { silentAtFirst })).verdict, 'slow-disk')).toBe(1),
  )

  it('never gets a less severe finding if its syncs take longer', () =>
    fc.assert(
      fc.property(
        fc.tuple(SYNC_MS, SYNC_MS),
        fc.constantFrom(5, 100, 300, 1000, 5000),
        fc.record({ electionMs: fc.constantFrom(1000, 5000), pending: fc.constantFrom(0, 40) }),
        async (delays, writeEveryMs, cluster) => {
          const found = async (ms: number) =>
            severityOf((await slowDisk(ms, writeEveryMs, cluster)).verdict, 'slow-disk')
          expect(await found(Math.max(...delays))).toBeGreaterThanOrEqual(await found(Math.min(...delays)))
        },
      ),
      { numRuns: 60 },
    ))
})

describe('the metrics of a healthy member', () => {
  const figuresAt =
    (slow: number, syncsPerMs = 1) =>
    (ms: number) => ({
      uptimeSeconds: MONTH,
      fast: 1e8 + syncsPerMs * ms,
      slow,
      delayed: { ms: 50, count: 100 * slow },
    })
  const NO_COST = { laterReadings: 0, watchedMs: 0, verdict: { findings: [] } }

  it.each([
    ['a delayed read', { figuresAt: figuresAt(0), waitMs: 60 }],
    ['a few old slow syncs', { figuresAt: figuresAt(5) }],
    ['a slow sync every minute', { figuresAt: figuresAt(500) }],
    ['old slow syncs and a delayed read', { figuresAt: figuresAt(5), waitMs: 60 }],
    ['old slow syncs and a delayed read, without writes', { figuresAt: figuresAt(5, 0), waitMs: 60 }],
  ])('cost no further round trip or process despite %s', async (_, scene) => {
    expect(await watch(scene)).toMatchObject({ ...NO_COST, processes: 0 })
    expect(await watch({ ...scene, wasReadOnHost: true })).toMatchObject({
      ...NO_COST,
      processes: IDS.length,
    })
  })
})

it.each([150, 400, 1000])(
  'a health check warns about slow requests even if a single client sends them and each takes %i ms',
  async (requestMs) => {
    const { verdict } = await watch({
      figuresAt: (ms, isFaulty) => (isFaulty ? { slowApplies: 20 + Math.floor(ms / requestMs) } : {}),
    })
    expect(severityOf(verdict, 'slow-requests')).toBe(1)
  },
)

const onThird = (signals: MemberReadings, answers = good) =>
  verdictOn({ members: [{}, {}, signals] }, answers)

const withFigures = (first: Figures, later: Figures = {}) => {
  const texts = [metricsText(first), metricsText({ ...first, ...later })]
  const read = parseVitalMetrics(texts, { now: NOW, ...DEFAULT_TIMEOUTS })!
  return { ...read, ...DEFAULT_TIMEOUTS, knowsTimeouts: true, windowMs: 2500 }
}

const measured = (first: Figures, later?: Figures) => onThird({ metrics: ok(withFigures(first, later)) })

const UNREAD = failed('not part of this test')
const hostWith = (signals: Partial<HostReadings>): MemberReadings => ({
  host: ok({
    service: UNREAD,
    restarts: UNREAD,
    boot: UNREAD,
    process: UNREAD,
    lostFiles: UNREAD,
    disks: UNREAD,
    clock: UNREAD,
    ...signals,
  }),
})

const withDisk = (figures: { freeBytes?: number; freeInodes?: number }, size: number) => {
  const empty = {
    totalBytes: size * GIB,
    freeBytes: size * GIB,
    totalInodes: size * 2e4,
    freeInodes: size * 2e4,
  }
  return onThird(
    hostWith({ disks: ok([{ usedFor: 'data', path: '/d', isReadOnly: false, ...empty, ...figures }]) }),
  )
}

const CONTEXT = {
  serviceName: 'etcd',
  isInContainer: false,
  hasUnknownPaths: false,
  sentMs: 0,
  receivedMs: 0,
}
const { certPem } = makeCa({ key: 'P-256' })
const PEMS = { certificate: certPem, ca: certPem }
const EXPIRY_MS = certificatesIn(certPem)[0]!.notAfter.getTime()

/** `fault` ranges from 0 (healthy) to 1 (must be reported). `size` varies the rest of the cluster. */
type Scale = (fault: number, size: number) => HealthVerdict

const upTo = (worst: number, fault: number): number => Math.round(worst * fault)

it.each<[kind: string, what: string, Scale]>([
  [
    'latency',
    'a longer read',
    (fault, size) =>
      verdictOn({
        expected: { ...expected, maxLatencyMs: 10 * size },
        readLatencies: [{ latencyMs: upTo(2000, fault), latencyMethod: 'reads' }],
      }),
  ],
  [
    'disk-full',
    'less free space',
    (fault, size) => withDisk({ freeBytes: upTo(size * GIB, (1 - fault) ** 4) }, size),
  ],
  [
    'disk-full',
    'fewer inodes',
    (fault, size) => withDisk({ freeInodes: upTo(size * 2e4, (1 - fault) ** 4) }, size),
  ],
  [
    'clock',
    'a larger skew',
    (fault, size) =>
      verdictOn({
        members: [0, size, upTo(20_000, fault)].map((clockSkewMs) =>
          hostWith({ clock: ok({ clockSkewMs, clockErrorMs: 500 }) }),
        ),
      }),
  ],
  ['file-descriptors', 'more open files', (fault) => measured({ openFiles: upTo(1024, fault) })],
  [
    'database-full',
    'a larger database',
    (fault, size) =>
      onThird({}, withStatus(2, { dbSize: 1 + upTo(size * GIB, fault), dbSizeQuota: size * GIB })),
  ],
  [
    'free-pages',
    'more free pages',
    (fault, size) =>
      onThird(
        { metrics: ok(withFigures({})) },
        withStatus(2, {
          dbSize: 10 * size * MIB + upTo(GIB, fault),
          dbSizeInUse: 10 * size * MIB,
          dbSizeQuota: 2 * GIB,
        }),
      ),
  ],
  [
    'slow-disk',
    'a larger share of slow syncs',
    (fault, size) => measured({}, { fast: 20 + upTo(20 * size, 1 - fault), slow: upTo(20 * size, fault) }),
  ],
  [
    'slow-link',
    'a longer round trip',
    (fault) => {
      const signal = withFigures({})
      const roundTrips = [{ to: 'a', nowMs: upTo(500, fault), sinceStart: { samples: 0, overHeartbeat: 0 } }]
      return onThird({ metrics: ok({ ...signal, speed: { ...signal.speed, roundTrips } }) })
    },
  ],
  [
    'slow-requests',
    'more slow requests',
    (fault, size) => measured({}, { puts: 100 * size, slowApplies: upTo(100, fault ** 2) }),
  ],
  [
    'failed-proposals',
    'more failures',
    (fault, size) => measured({}, { puts: 90 * size, failedProposals: upTo(100, fault ** 2) }),
  ],
  ['failed-requests', 'more failures', (fault) => measured({}, { failedReads: upTo(40, fault) })],
  [
    'leader-changes',
    'more elections',
    (fault, size) => measured({ uptimeSeconds: size * 3600, leaders: 1 + upTo(20, fault) }),
  ],
  [
    'restarts',
    'more crashes',
    (fault) =>
      onThird({
        host: ok(
          parseHostReadings(
            `unit\tActiveState=active\nunit\tNRestarts=9\nrestarts\t${upTo(5, fault)}`,
            CONTEXT,
          ),
        ),
      }),
  ],
  [
    'certificates',
    'an earlier expiry',
    (fault, size) =>
      verdictOn({
        members: [{ certificates: ok(PEMS) }],
        certificateCheck: {
          now: new Date(EXPIRY_MS - upTo(130 * DAY_MS, 1 - fault) + 10 * DAY_MS),
          inputs: { caPem: '', renewBeforeMs: size * DAY_MS } as TargetCertificates,
        },
      }),
  ],
])('the health finding "%s" never becomes less severe with %s', async (kind, _, scale) => {
  const fault = fc.integer({ min: 0, max: 1000 }).map((n) => n / 1000)
  await fc.assert(
    fc.property(fault, fault, fc.integer({ min: 1, max: 100 }), (one, other, size) => {
      const severities = [0, Math.min(one, other), Math.max(one, other), 1].map((at) =>
        severityOf(scale(at, size), kind),
      )
      expect(severities).toEqual(severities.toSorted())
      expect([severities[0], severities[3]! > 0]).toEqual([0, true])
    }),
    { numRuns: 25 },
  )
})
