import { expect, it } from 'vitest'
import type { Latency } from '../../src/cluster/status/diagnosis.js'
import { allFindings, findCauses } from '../../src/health/causes.js'
import type { HealthFinding } from '../../src/health/finding.js'
import type { HealthKind } from '../../src/health/kind.js'
import { HEALTH_RULES } from '../../src/health/rules.js'
import { examined, holding, type Illness, MIB, QUICK } from '../cluster/examination.fixture.js'
import { diagnosisOn } from './diagnosis.fixture.js'
import { withAlarms } from '../cluster/answers.fixture.js'
import { verdictOn } from './readings.fixture.js'

const syncs = (window: Partial<Latency>, sinceStart: Partial<Latency> = {}) => ({
  logSyncs: { window: { ...QUICK, ...window }, sinceStart: { ...QUICK, ...sinceStart } },
})
const far = (nowMs?: number) => ({
  roundTrips: ['a', 'b'].map((to) => ({
    to,
    ...(nowMs && { nowMs }),
    sinceStart: { ...QUICK, medianMs: 409.6 },
  })),
})
const leases = (count: number, withoutKeys: number) => ({
  ...holding(1, 1),
  leases: { count, withoutKeys, longestTtlSeconds: 60 },
})
const SLOW_APPLIES = { slowApplies: { window: 40, sinceStart: 240 } }

it.each<[string, Illness, readonly string[]]>([
  ['a healthy cluster', {}, []],
  ['one huge prefix', { database: holding(500, 5) }, ['large-prefix']],
  ['history without compaction', { database: holding(5, 500) }, ['no-compaction']],
  [
    'history with auto-compaction',
    { database: holding(5, 500), all: { autoCompaction: 'periodic 72h' } },
    ['long-history'],
  ],
  [
    'history that a client compacts',
    { database: holding(5, 500), all: { compactedAgoMs: 200_000 } },
    ['long-history'],
  ],
  ['free pages on one member', { one: { dbSize: 400 * MIB } }, ['free-pages c']],
  ['free pages that are too few to matter', { all: { dbSize: 90 * MIB } }, []],
  ['few keys and an outdated database size', { all: { dbSize: 900 * MIB, dbSizeInUse: 900 * MIB } }, []],
  [
    'a nearly full database',
    { database: holding(900, 900) },
    ['database-full a b c', 'large-prefix', 'no-compaction'],
  ],
  ['no quota', { database: holding(50, 50), all: { quota: 0 } }, []],
  ['alarms', { alarms: ['NOSPACE', 'CORRUPT'] }, ['corrupt', 'database-full']],
  ['leaked leases', { database: leases(5000, 4000) }, ['leaked-leases']],
  ['many leases that are in use', { database: leases(50_000, 4000) }, []],
  ['a disk that is always slow', { speed: syncs({ samples: 30, medianMs: 64 }) }, ['slow-disk c']],
  ['a disk that stalls', { speed: syncs({}, { overHeartbeat: 12 }) }, ['slow-disk c']],
  ['a few slow syncs', { speed: syncs({ samples: 3, medianMs: 512, overHeartbeat: 3 }, { p99Ms: 64 }) }, []],
  ['a slow link', { speed: far(180) }, ['slow-link c']],
  ['a slow link that only etcd has probed', { speed: far() }, ['slow-link c']],
  ['a link that was slow once', { speed: far(1) }, []],
  ['a slow link with suitably long timeouts', { speed: far(180), all: { electionMs: 5000 } }, []],
  ['members that only refuse a login', { all: { role: 'running' } }, []],
  ['slow requests', { speed: SLOW_APPLIES }, ['slow-requests c']],
  [
    'slow requests on a slow disk',
    { speed: { ...SLOW_APPLIES, ...syncs({ medianMs: 256 }) } },
    ['slow-disk c'],
  ],
  [
    'a new leader every hour',
    { speed: { leaderChanges: { window: 0, sinceStart: 240 } } },
    ['leader-changes c'],
  ],
  [
    'a lost quorum',
    { all: { role: 'down' }, one: { role: 'no leader' } },
    ['no-leader c', 'member-down a b'],
  ],
])('diagnose reports the expected causes for %s', (_, illness, expected) =>
  expect(
    diagnosisOn(examined(illness)).findings.map(({ kind, members }) => [kind, ...members].join(' ')),
  ).toEqual(expected),
)

it.each<[Illness, string]>([
  [{ one: { dbSize: 400 * MIB } }, 'run the defrag operation'],
  [
    { one: { dbSize: 50 * MIB, quota: 90 * MIB } },
    'run the defrag operation with defrag-threshold: 10% 1MiB',
  ],
  [
    { one: { dbSize: 400 * MIB }, alarms: ['NOSPACE'] },
    'run the defrag operation with recover-space: true, which deletes all history',
  ],
])('diagnose advises defrag with the inputs that it needs to have an effect', (illness, next) =>
  expect(diagnosisOn(examined(illness)).findings.at(-1)?.next).toBe(next),
)

it('diagnose adds notes for a p99 above the recommendation, and for too few samples', () =>
  expect(diagnosisOn(examined({ speed: syncs({ samples: 3 }, { p99Ms: 64 }) })).notes).toMatchInlineSnapshot(`
    [
      "on c, syncs of the log have a p99 over the recommended 10 ms, but few outlast a heartbeat",
      "c synced its log fewer than 100 times in 5 s, which can show a very slow disk but no p99: go by the figures since the start, or run this under load",
    ]
  `))

const NAMING = {
  clusterName: 'production',
}
const adviceOn = (kind: string, illness: Illness) =>
  diagnosisOn(examined(illness), NAMING).findings.find((one) => one.kind === kind)?.next

it('diagnose advises deleting keys first if live keys, rather than history, fill the database', () => {
  const full = (live: number, history: number) => ({ database: holding(live, history), alarms: ['NOSPACE'] })
  expect(adviceOn('database-full', full(2000, 0))).toMatch(
    /^delete keys .*recover-space.*quota-backend-bytes/,
  )
  expect(adviceOn('large-prefix', full(2000, 0))).toContain('recover-space')
  expect(adviceOn('database-full', full(100, 1900))).toMatch(/^run the defrag operation with recover-space/)
})

it('diagnose includes the cluster name in advised commands', () => {
  expect(adviceOn('no-compaction', { database: holding(5, 500) })).toMatch(
    /etcd-deploy etcdctl production -- compact 9000.* etcd-deploy defrag production --defrag-threshold '10% 1MiB'/,
  )
  expect(adviceOn('leaked-leases', { database: leases(5000, 4000) })).toContain('etcdctl production -- lease')
})

it('diagnose advises transferring leadership away from a slow disk, if another disk is fast', () => {
  const speed = syncs({ samples: 30, medianMs: 512 })
  const leads: Illness = { all: { role: 'follower' }, one: { role: 'leader' }, speed }
  expect(adviceOn('slow-disk', leads)).toMatch(
    /^first move the leadership to a.*etcd-deploy etcdctl production -- --endpoints=https:\/\/10.0.0.3:2379 move-leader a1;/,
  )
  expect(adviceOn('slow-disk', { speed })).not.toContain('leader')
  expect(adviceOn('slow-disk', { ...leads, all: { role: 'down' } })).toContain('--election-timeout')
})

it('diagnose adds a note for a few leader changes, and mentions that they may be leadership transfers', () => {
  const notes = (sinceStart: number) =>
    diagnosisOn(
      examined({
        all: { speed: { ...examined().members[0]!.speed!, leaderChanges: { window: 0, sinceStart } } },
      }),
    ).notes
  expect(notes(2)).toEqual([expect.stringMatching(/2 changes of the leader.*"became leader"/)])
  expect([notes(0), notes(240)]).toEqual([[], []])
  const speed = { ...syncs({ medianMs: 256 }), leaderChanges: { window: 0, sinceStart: 240 } }
  expect(adviceOn('leader-changes', { all: { speed: examined({ speed }).members[2]!.speed! } })).toMatch(
    /transfers.*"became leader".*for the others, check the figures/,
  )
})

const found = (kind: HealthKind, cause = `a problem of kind ${kind}`): HealthFinding => ({
  kind,
  severity: 'error',
  members: ['c'],
  cause,
  next: 'fix it',
})

it.each([...new Set(HEALTH_RULES.map(({ kind }) => kind))])(
  'diagnose lists a health finding of kind %s once, even if its own measurements are fine',
  (kind) => {
    const diagnosis = findCauses(examined(), [found(kind)])
    const renamed: Record<string, string> = { down: 'member-down', leader: 'no-leader' }
    expect(diagnosis.findings).toMatchObject([{ kind: renamed[kind] ?? kind, members: ['c'] }])
    expect(allFindings(diagnosis, [found(kind)])).toEqual([found(kind)])
  },
)

it('diagnose lists an outage and an alarm once, and adds its own causes to the findings output', () => {
  const health = [found('down'), ...verdictOn({}, withAlarms({ memberId: '', alarm: 'NOSPACE' })).findings]
  const diagnosis = findCauses(
    examined({ one: { role: 'down' }, alarms: ['NOSPACE'], database: holding(2000, 0) }),
    health,
  )
  expect(diagnosis.findings.map(({ kind }) => kind)).toEqual(['member-down', 'database-full', 'large-prefix'])
  expect(allFindings(diagnosis, health)).toMatchObject([
    ...health,
    { kind: 'large-prefix', severity: 'warning' },
  ])
})

it('diagnose does not say that keys fill a database that is far below its quota', () => {
  expect(diagnosisOn(examined({ database: holding(135, 1) })).findings).toMatchObject([
    {
      kind: 'large-prefix',
      cause: expect.stringMatching(/take most of the database, which uses \d % of its quota$/),
      next: expect.stringMatching(/^if that size is expected, do nothing; otherwise delete/),
    },
  ])
})

it('diagnose gives a member without a leader the next step of the reason why it is down', () => {
  const down: HealthFinding = {
    kind: 'down',
    severity: 'error',
    members: ['c'],
    cause: 'c is unhealthy',
    next: 'replace its certificate',
    rootCause: { kind: 'certificates' },
  }
  const { findings } = findCauses(examined({ one: { role: 'no leader' } }), [down])
  expect(findings).toMatchObject([{ kind: 'no-leader', next: down.next }])
})
