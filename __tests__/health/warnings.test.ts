import { expect, it } from 'vitest'
import { alarmAdvice } from '../../src/cluster/status/alarms.js'
import { alarmWarnings } from '../../src/health/advice.js'
import { findingMessage, memberCause, mergedMessages } from '../../src/health/finding.js'
import { versionAdvisories, verdictWarnings } from '../../src/run/health/check.js'
import { good, IDS, member, withAlarms, withMembers, withStatus } from '../cluster/answers.fixture.js'
import { endpoint, verdict } from '../report/samples.js'
import { metricsAfter } from './metrics.fixture.js'
import { verdictOn } from './readings.fixture.js'

const MIB = 2 ** 20
const warnings = (...signals: Parameters<typeof verdictOn>) =>
  verdictOn(...signals)
    .findings.filter(({ severity }) => severity === 'warning')
    .map(findingMessage)

it.each([
  { size: 79, configured: 100 },
  { size: 80, configured: 100, warning: /is at 80 % of its quota of 100 MiB/ },
  { size: 9, configured: 100, reported: 10, warning: /is at 90 % .* 10 MiB/ },
  { size: 90, configured: 100, reported: 1000 },
  { size: 90, configured: 0 },
  { size: 90 },
])(
  'the quota warning starts at 80 percent of the effective quota: size $size MiB, configured $configured, reported $reported',
  ({ size, configured, reported, warning }) => {
    const answers = withStatus(0, { dbSize: size * MIB, dbSizeQuota: reported && reported * MIB })
    expect(warnings({ members: [{ quota: configured && configured * MIB }] }, answers)).toEqual(
      warning ? [expect.stringMatching(warning)] : [],
    )
  },
)

it('a full database is reported once, as its alarm', () => {
  const { alarms } = withAlarms({ memberId: IDS[0]!, alarm: 'NOSPACE' })
  const full = { ...withStatus(0, { dbSize: MIB, dbSizeQuota: MIB }), alarms }
  expect(verdictOn({}, full).findings.map(({ kind }) => kind)).toEqual(['alarm'])
})

it.each([
  ['NOSPACE', /has raised the alarm NOSPACE: .* accepts no writes; .*compact.*defrag.*disarm/],
  ['CORRUPT', /alarm CORRUPT: .*do not restart, remove or replace any member/],
  ['alarm 7', /alarm alarm 7; check the journal/],
])('the warning about the alarm %s includes advice', (alarm, warning) => {
  expect(alarmWarnings(verdictOn({}, withAlarms({ memberId: IDS[0]!, alarm })), '')).toEqual([
    expect.stringMatching(warning),
  ])
})

it("the advice for an alarm is given once, and is omitted if the run's error already has it", () => {
  const seen = verdictOn({}, withAlarms(...IDS.slice(1).map((memberId) => ({ memberId, alarm: 'NOSPACE' }))))
  const advised = (lastAdvice: string) =>
    alarmWarnings(seen, lastAdvice).map((text) => text.includes(alarmAdvice('NOSPACE')))
  expect(advised('')).toEqual([true, false])
  expect(advised(alarmAdvice('NOSPACE'))).toEqual([false, false])
})

it('an old etcd release gets one note, but no annotation and no finding', () => {
  const old = verdict({
    endpoints: ['3.4.23', '3.4.23', ''].map((version, at) => endpoint(at + 1, { version })),
  })
  expect(verdictWarnings(old)).toEqual([])
  expect(versionAdvisories(old, 'health')).toEqual([expect.stringContaining('3.4')])
  expect(versionAdvisories(old, 'deploy')).toEqual([])
  expect(warnings({}, withStatus(0, { version: '3.4.23', storageVersion: '' }))).toEqual([])
})

const plain = { ...member(0), clientUrls: ['https://10.0.0.1:2379', 'http://10.0.0.1:2378'] }
const unconfined = { settingAdvice: ['etcd runs without a sandbox'] }

it.each([
  ['no-tls', {}, withMembers([plain, member(1), member(2)]), /^etcd-10.0.0.1 serves clients without TLS at /],
  [
    'settings',
    { members: [unconfined, unconfined] },
    good,
    /^etcd-10.0.0.1, etcd-10.0.0.2: etcd runs without/,
  ],
])(
  'permanent advice of the kind %s is a note, and a finding only in a diagnosis',
  (kind, signals, answers, note) => {
    const { findings, notes, rules } = verdictOn(signals, answers)
    expect([findings, notes]).toEqual([[], [expect.stringMatching(note)]])
    // The summary must neither warn, nor claim that there is nothing to advise.
    const diagnosed = verdictOn({ ...signals, isDiagnosis: true }, answers)
    expect(rules).toEqual(diagnosed.rules.filter(({ result }) => result !== 'warning'))
    expect(diagnosed.findings).toMatchObject([{ kind, severity: 'warning' }])
  },
)

it("a health check warns about a cluster version below the members' release, unless the run may just have upgraded them", () => {
  const held = withStatus(0, { storageVersion: '3.5.0' })
  expect(warnings({}, held)).toEqual([
    'the cluster version is still 3.5, but a newer release runs on etcd-10.0.0.1, etcd-10.0.0.2, etcd-10.0.0.3: deploy the version that all members should run; etcd raises the cluster version once all members are up and run the same minor release',
  ])
  expect(warnings({ mayHaveChangedVersion: true }, held)).toEqual([])
})

it('a health check warns about a stale raft snapshot, and about a downgrade that was left enabled', () => {
  const atOdds = [
    { member: 'etcd-1', works: 'until-restart', says: 'would come back with old members' },
    { member: 'etcd-2', works: 'no', says: 'uses an outdated member list' },
  ] as const
  expect(warnings({ raftMismatches: atOdds }, withStatus(0, { downgradeTo: '3.5.0' }))).toEqual([
    'etcd-1 would come back with old members: to prevent that, run deploy before you restart it, and complete any paused upgrade',
    expect.stringMatching(
      /downgrade to etcd 3\.5\.0 is enabled, and the cluster accepts no new members .* etcdctl downgrade cancel/,
    ),
  ])
})

it.each([
  ['stay behind', [300, 300], true, [expect.stringMatching(/^watchers on .* behind.*300 of 400 watchers/)]],
  ['catch up', [300, 0], true, []],
  ['were just created', [0, 300], true, []],
  ['stay behind, in a scheduled check', [300, 300], false, []],
] as const)(
  'only lasting watcher lag causes a warning, and not in a scheduled check: watchers that %s',
  (_, [first, later], reportsPast, expected) => {
    const members = [metricsAfter({ slowWatchers: first }, { slowWatchers: later })]
    expect(warnings({ members, isDiagnosis: reportsPast })).toEqual(expected)
  },
)

it('one cause on several members is one warning', () => {
  const full = (size: number) => ({ dbSize: size * MIB, dbSizeQuota: 100 * MIB })
  const statuses = [85, 85, 90].map((size, at) => withStatus(at, full(size)).endpoints[at]!)
  const seen = verdictOn({}, { ...good, endpoints: statuses })
  expect(seen.findings).toHaveLength(3)
  expect(verdictWarnings(seen)).toMatchInlineSnapshot(`
    [
      "etcd-10.0.0.1, etcd-10.0.0.2: the database of each is at 85 % of its quota of 100 MiB; when it is full, the cluster accepts no writes; the database of etcd-10.0.0.3 is at 90 % of its quota of 100 MiB; when it is full, the cluster accepts no writes: the diagnose operation shows what fills it, and what helps",
    ]
  `)
})

it('advice that names the host is merged too, but different advice is not', () => {
  const clock = (name: string, next = `run timedatectl on ${name}`) =>
    ({
      kind: 'settings',
      severity: 'warning',
      members: [name],
      ...memberCause(name, 'is late'),
      next,
    }) as const
  expect(mergedMessages([clock('m1'), clock('m10'), clock('m3', 'wait')])).toEqual([
    'm1, m10: each is late: run timedatectl on each host',
    'm3 is late: wait',
  ])
})
