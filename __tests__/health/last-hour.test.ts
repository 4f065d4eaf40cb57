import { describe, expect, it } from 'vitest'
import { causeWithEvidence } from '../../src/health/finding.js'
import { isDueToMaintenance } from '../../src/health/rules/maintenance.js'
import type { HealthVerdict } from '../../src/health/verdict.js'
import { parseMemberJournal } from '../../src/observe/health/journal.js'
import { withoutHostReadings } from '../../src/run/health/running-members.js'
import { good, IDS, unhealthy, withAlarms, withEndpoint } from '../cluster/answers.fixture.js'
import {
  entry,
  foundLeader,
  journalOf,
  journalOutput,
  json,
  lostLeader,
  OLD,
  powerLoss,
  raft,
  reboot,
  start,
  type Step,
  stop,
  wins,
} from './journal.fixture.js'
import { verdictOn } from './readings.fixture.js'

type Steps = readonly Step[]
const onAll = (steps: (index: number) => Steps): readonly Steps[] => [0, 1, 2].map(steps)

/** Returns the signals of three members that have run for a day before their steps. */
const oldMembers = (hosts: readonly Steps[]) =>
  [0, 1, 2].map((index) => ({ journal: journalOf([...OLD, ...(hosts[index] ?? [])]) }))
const verdictAfter = (hosts: readonly Steps[], answers = good) =>
  verdictOn({ members: oldMembers(hosts) }, answers)
const evidenceIn = ({ findings }: HealthVerdict) => findings.map(({ evidence }) => evidence)
const gapsIn = ({ unchecked = [] }: HealthVerdict) =>
  unchecked.filter(({ kind }) => kind === 'recent-outage').map(({ reason }) => reason)

const transfer = (at: number): Steps => [
  raft(at - 0.02, 'a1 [term 5] received MsgTimeoutNow from b2 and starts an election to get leadership.'),
  ...wins(at),
]
const crash = (at: number, forSeconds: number): Steps => [
  [at, 'systemd', 'Failed'],
  ...start(at + forSeconds),
]
const alarm = (at: number, what: string): Step => [
  at,
  'etcd',
  `{"level":"warn","ts":"2027-01-04T14:41:00Z","caller":"etcdserver/apply.go:753","msg":"alarm ${what}","alarm":"CORRUPT"}`,
]

describe('a check reports an outage that has ended', () => {
  it('as warnings with its time and duration, after a power loss of all hosts', () => {
    const verdict = verdictAfter(onAll((index) => powerLoss(600 + index, 40 - index)))
    expect(verdict.healthy).toBe(true)
    expect(verdict.findings.map((one) => `${one.severity} ${one.kind}: ${causeWithEvidence(one)}`))
      .toMatchInlineSnapshot(`
      [
        "warning recent-outage: the cluster had no leader in the last hour, so it accepted no writes (from 10:10:01 UTC for up to 39.5 s)",
        "warning recent-outage: etcd on etcd-10.0.0.1, etcd-10.0.0.2, etcd-10.0.0.3 was out of service in the last hour, and no run of etcd-deploy recorded that (etcd-10.0.0.1: host down without a shutdown from 10:10:00 UTC for up to 40.5 s; etcd-10.0.0.2: host down without a shutdown from 10:10:01 UTC for up to 39.5 s; etcd-10.0.0.3: host down without a shutdown from 10:10:02 UTC for up to 38.5 s)",
      ]
    `)
  })

  it.each<[string, readonly Steps[], readonly string[]]>([
    [
      'two members were cut off',
      onAll(() => [lostLeader(60), foundLeader(360)]),
      ['from 10:01:00 UTC for 5 min 0 s'],
    ],
    [
      'the leader was lost before the last hour',
      onAll(() => [foundLeader(90)]),
      ['from 10:00:00 UTC for 1 min 30 s'],
    ],
    [
      'one member was cut off',
      [[lostLeader(60), foundLeader(80)]],
      ['no leader from 10:01:00 UTC for 20.0 s'],
    ],
    [
      'two members were stopped',
      [stop(60, 50), stop(61, 49), [lostLeader(63), foundLeader(110.5)]],
      [
        'from 10:01:01 UTC for 49.5 s',
        'etcd-10.0.0.1: stopped from 10:01:00 UTC for 50.5 s; etcd-10.0.0.2: stopped from 10:01:01 UTC for 49.5 s',
      ],
    ],
    [
      'all members were restarted at once',
      onAll(() => stop(60)),
      ['from 10:01:00 UTC for 1.5 s', expect.any(String)],
    ],
    [
      'one host lost power',
      [powerLoss(60, 30)],
      ['host down without a shutdown from 10:01:00 UTC for up to 30.5 s'],
    ],
    ['one member was stopped for hours', [stop(-7200, 7260)], ['stopped from 08:00:00 UTC for 121 min 1 s']],
    [
      'a crashed member stayed down',
      [crash(60, 600)],
      ['down after a crash from 10:01:00 UTC for 10 min 1 s'],
    ],
    [
      'one host was rebooted twice',
      [[...reboot(60, 30), ...reboot(600, 30)]],
      ['rebooted from 10:01:00 UTC for 30.5 s, rebooted from 10:10:00 UTC for 30.5 s'],
    ],
    [
      'one member was restarted five times',
      [[60, 120, 180, 240, 300].flatMap((at) => stop(at))],
      [expect.stringMatching(/^2 earlier, then stopped from 10:03:00 UTC/)],
    ],
    [
      'an alarm was cleared',
      onAll(() => [alarm(60, 'raised'), alarm(90, 'disarmed')]),
      ['CORRUPT from 10:01:00 UTC for 30.0 s'],
    ],
    [
      'a run cleared an alarm that etcd did not log',
      [[entry(90, 'alarm NOSPACE disarmed')]],
      ['NOSPACE until 10:01:30 UTC'],
    ],
    [
      'three leaders were elected',
      [wins(60), wins(70), wins(80)],
      ['3 elections between 10:01:00 UTC and 10:01:20 UTC'],
    ],
  ])('if %s', (_, hosts, evidence) => expect(evidenceIn(verdictAfter(hosts))).toEqual(evidence))

  it.each<[string, Steps]>([
    ['a restart', [...stop(200), entry(202, 'restarted, and healthy again')]],
    ['a defragmentation', [entry(200, 'defragmented, from 2 MiB to 1 MiB')]],
    ['a start of the stopped members', [entry(110, 'started, because it was stopped')]],
    ['a restart of another service', [entry(200, 'restarted, and healthy again service=events')]],
  ])('although a run has followed it with %s', (_, later) =>
    expect(evidenceIn(verdictAfter([[...stop(60, 50), ...later], stop(60, 50)]))).toEqual([
      'from 10:01:00 UTC for 50.5 s',
      expect.stringMatching(/^etcd-10.0.0.1: stopped from 10:01:00 UTC for 50.5 s; etcd-10.0.0.2: /),
    ]),
  )

  it('if a host lost power while a run rebooted another', () => {
    const hosts = [[...reboot(60), entry(190, 'rebooted, and healthy again')], powerLoss(70, 30)]
    expect(evidenceIn(verdictAfter(hosts))).toEqual([
      'from 10:01:10 UTC for up to 30.5 s',
      expect.stringMatching(/^host down without a shutdown/),
    ])
  })

  it('if a member was restarted while another one was down, and still is', () => {
    const oneDown = withEndpoint(0, (answers) => unhealthy(answers, 'connection refused'))
    const verdict = verdictAfter([[[30, 'systemd', 'Stopping']], stop(60)], oneDown)
    expect(evidenceIn(verdict)).toContain('from 10:01:00 UTC for 1.5 s')
  })

  it('if all hosts have booted and keep no journal across boots', () => {
    const verdict = verdictOn({ members: [0, 1, 2].map(() => ({ journal: journalOf(start(60, 62)) })) })
    expect(verdict.findings[0]).toMatchObject({ kind: 'recent-outage', members: [] })
    expect(gapsIn(verdict)).toEqual(["etcd's log was read only back to 10:01:00 UTC"])
  })

  it('as maintenance while the run that may have caused it holds the lock', () => {
    const verdict = verdictOn({
      members: oldMembers(onAll(() => stop(60))),
      lockHolder: { operation: 'restore' },
    })
    expect(verdict.findings.map(isDueToMaintenance)).toEqual([true, true, true])
  })

  it.each([
    ['JSON', json],
    [
      'the console format',
      (text: string) => `2027-01-04T14:43:07.254959Z\tinfo\traft\tv3@v3.7.0/node.go:370\t${text}`,
    ],
    [
      'the console format of etcd 3.5',
      (text: string) => `2027-01-04T14:43:07.254+0100        info        raft/node.go:330        ${text}`,
    ],
    ['the raft logger of etcd 3.4', (text: string) => `raft2027/01/04 14:40:54 INFO: ${text}`],
    ['the default logger of etcd 3.4', (text: string) => `2027-01-04 14:40:54.502390 I | raft: ${text}`],
    ['the journal logger of etcd 3.4', String],
  ])('from lines in %s', (_, format) => {
    const steps: Steps = [
      [60, 'etcd', format('raft.node: a1 lost leader b2 at term 5')],
      [80, 'etcd', format('raft.node: a1 elected leader b2 at term 6')],
      [90, 'etcd', format('alarm NOSPACE raised by peer a1')],
    ]
    expect(evidenceIn(verdictAfter([steps]))).toEqual([
      'NOSPACE from 10:01:30 UTC',
      'no leader from 10:01:00 UTC for 20.0 s',
    ])
  })
})

describe('a check has no finding', () => {
  it.each<[string, readonly Steps[]]>([
    ['nothing has happened', []],
    ['the hosts were rebooted one after another', onAll((index) => reboot(60 + 200 * index))],
    ['the members were restarted one after another', onAll((index) => stop(60 + 2 * index))],
    ['two elections took a moment each', onAll((index) => (index < 2 ? wins(60 + index) : []))],
    ['the leadership was transferred three times', onAll((index) => transfer(60 + index))],
    ['systemd restarted a crashed member, which another rule reports', [[...crash(60, 5), ...crash(90, 5)]]],
    ['the outage ended more than an hour ago', onAll(() => powerLoss(-600, 500))],
    ['members are still stopped, which other rules report', onAll(() => [[60, 'systemd', 'Stopping']])],
    [
      'a starting member replayed an old alarm',
      [[[60, 'systemd', 'Stopping'], alarm(61, 'raised'), alarm(61, 'disarmed'), [62, 'systemd', 'Started']]],
    ],
    [
      "a client's key looks like a line of raft",
      [
        [60, 600].map((at, index): Step => {
          const key = `raft.node: a1 ${index === 0 ? 'lost' : 'elected'} leader b2`
          return [
            at,
            'etcd',
            `{"level":"warn","msg":"apply request took too long","request":"key:\\"msg\\":\\"${key}"}`,
          ]
        }),
      ],
    ],
    ['a run rolled back all members', onAll(() => [...stop(60), ...stop(70), entry(75, 'reverted')])],
    [
      'the timer rolled back the change of a killed run',
      [
        [
          ...stop(60),
          [299.9, 'run', 'the change of etcd was not confirmed: what was here before is back'],
          ...stop(300),
        ],
      ],
    ],
  ])('if %s', (_, hosts) => {
    const verdict = verdictAfter(hosts)
    expect([verdict.findings, gapsIn(verdict)]).toEqual([[], []])
  })

  it.each([
    'rolled, serves 3.5.33',
    'rolled, serves 3.5.33 changes=release service=etcd',
    'restarted, and healthy again',
    'rebooted, and healthy again',
    'restored etcd-1.db as cluster 8f53',
    'cancelled an unfinished restore',
    'data moved: /var/lib/etcd to /data',
    'made the only member of its cluster (--force-new-cluster), as member a1',
  ])('after runs that stopped every member and wrote "%s"', (what) => {
    const run = (at: number): Steps => [...stop(at, 100), ...wins(at + 101), entry(at + 400, what)]
    expect(verdictAfter(onAll(() => [...run(60), ...run(600)])).findings).toEqual([])
  })

  it('for a new cluster, whatever happened to the one before it and however long its members waited', () => {
    const hosts = onAll((index) => [
      ...powerLoss(10, 10),
      [30, 'systemd', 'Stopping'],
      ...start(60 + 100 * index, 300, 0),
    ])
    expect(verdictAfter(hosts).findings).toEqual([])
  })

  it('for a unit that a run has created, if the host has booted since the entries of earlier runs', () => {
    const steps: Steps = [
      entry(-9000, 'defragmented, from 2 MiB to 1 MiB'),
      [-8000, 'boot', ''],
      ...start(60),
      entry(70, 'rolled, serves 3.5.33'),
    ]
    expect(verdictOn({ members: [{ journal: journalOf(steps) }] }).findings).toEqual([])
  })

  it('for one reboot, if the journal of another member that serves lacks the end of an election', () => {
    expect(verdictAfter([[lostLeader(60)], reboot(600)]).findings).toEqual([])
  })

  it('about the past of an alarm that is still raised', () => {
    const { findings } = verdictAfter(
      [[alarm(60, 'raised')]],
      withAlarms({ memberId: IDS[0]!, alarm: 'CORRUPT' }),
    )
    expect(findings.map(({ kind }) => kind)).toEqual(['alarm'])
  })
})

describe('the last hour is not checked', () => {
  const old = journalOf(OLD)
  it.each([
    ['this needs root', withoutHostReadings('this needs root')],
    ['journalctl failed or took too long', { journal: parseMemberJournal('since\t1800000000\n', 'etcd') }],
    ['etcd does not log to the journal', { journal: journalOf([[-60, 'systemd', 'Started']]) }],
    [
      'etcd does not log to the journal',
      { journal: old, settings: [{ name: 'log-outputs', value: '/var/log/etcd' }] },
    ],
    [
      'etcd logs them only with --log-level=info',
      { journal: old, settings: [{ name: 'log-level', value: 'warn' }] },
    ],
    ["etcd's log was read only back to 10:50:00 UTC", { journal: journalOf([raft(3000, 'other')]) }],
  ])('if %s', (reason, member) => {
    const verdict = verdictOn({ members: [member, member, member] })
    expect([verdict.findings, gapsIn(verdict)]).toEqual([[], [reason]])
    expect(verdict.rules.find(({ kind }) => kind === 'recent-outage')?.result).toBe('not checked')
  })

  it('unless the journal begins with the first start of a new member', () => {
    expect(gapsIn(verdictOn({ members: [{ journal: journalOf(start(3000, 3001, 0)) }] }))).toEqual([])
  })
})

describe('slow writes in the last hour', () => {
  /** Each request is its end in seconds, its duration and its method, on the first member. */
  const evidenceOf = (requests: readonly (readonly [number, string, string?])[], steps: Steps = []) => {
    const since = Date.UTC(2027, 0, 4, 10) / 1000
    const rows = requests.map(([at, spent, method = 'Put']) => `slow\t${since + at}\t${spent}\t${method}`)
    const journal = parseMemberJournal([journalOutput([...OLD, ...steps]), ...rows].join('\n'), 'etcd')
    return evidenceIn(verdictOn({ members: oldMembers([]).with(0, { journal }) }))
  }
  const STALL = [607, 615, 622].map((at) => [at, '7s'] as const)

  it('are an outage if they keep timing out', () =>
    expect(evidenceOf(STALL)).toEqual(['from 10:10:00 UTC for 22.0 s']))

  it.each<[string, Parameters<typeof evidenceOf>]>([
    ['one very slow request', [[[660, '1m0.5s', 'Txn']]]],
    ['the writes that one leader change drops', [[607, 608, 609].map((at) => [at, '7s'])]],
    ['three unrelated slow writes', [[600, 1200, 1800].map((at) => [at, '7s'])]],
    ['a defragmentation', [[...STALL, [622, '23s', 'Defragment']]]],
    ['a planned restart', [STALL, [...stop(601, 20), entry(625, 'rolled, serves 3.6.15')]]],
  ])('are no outage after %s', (_, args) => expect(evidenceOf(...args)).toEqual([]))
})
