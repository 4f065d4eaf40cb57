import { expect, it } from 'vitest'
import { parseSocketRoundTrips, parseVitalMetrics } from '../../src/etcd/api/vital-signs.js'
import { SOCKETS, vitalMetrics } from './vital-signs.fixture.js'

const read = (...samples: readonly string[]) =>
  parseVitalMetrics(samples, { now: 1.7985e9 + 60, heartbeatMs: 100, electionMs: 1000 })

it('latency and election metrics separate the sampling window from the totals since the start', () => {
  expect(
    read(vitalMetrics({ syncs: [5000] }), vitalMetrics({ syncs: [5001, 20, 1], leaders: 3 })),
  ).toMatchObject({
    id: 'a1',
    version: '3.5.30',
    role: 'follower',
    dbSize: 43_167_744,
    quota: 0,
    speed: {
      uptimeMs: 60_000,
      logSyncs: {
        window: { samples: 22, medianMs: 256, p99Ms: 512, overHeartbeat: 21 },
        sinceStart: { samples: 5022, medianMs: 4, p99Ms: 4, overHeartbeat: 21 },
      },
      databaseCommits: { window: { samples: 0 } },
      roundTrips: [{ to: 'b2', sinceStart: { samples: 4, p99Ms: 0.8 } }],
      leaderChanges: { window: 2, sinceStart: 2 },
    },
  })
})

it('the metrics sampling window starts again for a member that restarted during it', () => {
  const { speed } = read(vitalMetrics({ syncs: [5000], start: 1.79e9 }), vitalMetrics({ syncs: [7] }))!
  expect([speed.logSyncs.window.samples, speed.leaderChanges.window]).toEqual([7, 0])
})

it('sampled metrics are undefined for a non-etcd server, or a member that exited during the window', () =>
  expect([read('up 1', 'up 1'), read(vitalMetrics(), '')]).toEqual([undefined, undefined]))

it('the round-trip time to each address comes from the busiest connection', () =>
  expect(Object.fromEntries(parseSocketRoundTrips(SOCKETS))).toEqual({ '10.0.0.2': 180.5, 'fd00::3': 1.5 }))
