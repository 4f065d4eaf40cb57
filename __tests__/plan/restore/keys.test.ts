import { describe, expect, it } from 'vitest'
import type { Desired } from '../../../src/cluster/desired.js'
import { NO_KEYS, type PrefixSurvey, sampleWithKey } from '../../../src/cluster/keys/keys.js'
import type { ClusterObserved } from '../../../src/cluster/observed.js'
import { planBackup } from '../../../src/plan/data/backup.js'
import { planDefrag } from '../../../src/plan/data/defrag.js'
import type { Plan } from '../../../src/plan/plan.js'
import { type KeyComparison, planRestoreKeys, refusalOfWrites } from '../../../src/plan/restore/keys.js'
import { planLines } from '../../../src/report/lines.js'
import { findingsOf, readyOf } from '../acts.js'
import { running } from '../change/fixtures.js'
import { digestFor } from '../digest.fixture.js'
import { expectWording, finding, mentioning } from '../findings.js'
import * as w from '../fixtures.js'

const seen = running('3.5.30', '3.5.30', '3.5.30')
const statuses = w.names.map((member) => ({
  member,
  version: '3.5.30',
  storageVersion: '',
  dbSize: 1 << 20,
  isLeader: false,
  raft: { term: '2', index: '40' },
}))
const asked = (confirm = ''): Desired => ({
  ...w.desired,
  operation: 'restore-keys',
  restore: {
    from: { kind: 'latest' },
    confirm,
    gone: [],
    allowUnhashed: false,
    keys: ['/a/'],
    overwrite: false,
  },
})
const SURVEY: PrefixSurvey = {
  prefix: '/a/',
  same: NO_KEYS,
  missing: sampleWithKey(NO_KEYS, '/a/1'),
  different: NO_KEYS,
  leased: NO_KEYS,
  expired: NO_KEYS,
  added: 0,
  writes: new Map([['/a/1', '0']]),
  bytes: 10,
  sha256: 'aa',
}
const NOTHING = { missing: NO_KEYS, writes: new Map(), bytes: 0 }

const plan = (
  survey: Partial<PrefixSurvey> = {},
  change: Partial<ClusterObserved> = {},
  confirm = '',
): Plan => {
  const observed = { ...seen, cluster: { ...seen.cluster!, statuses, ...change } }
  const snapshot = { name: 'etcd.db', sha256: 'bb', clusterId: '', size: 1 }
  const surveyed = {
    member: w.names[0]!,
    snapshot,
    contents: seen.cluster!,
    unresolvedLines: [],
    surveys: [{ ...SURVEY, ...survey }],
  }
  return refusalOfWrites(asked(confirm), observed) ?? planRestoreKeys(asked(), observed, surveyed)
}
const planFor = (surveyed: Partial<KeyComparison>, desired = asked()): Plan =>
  planRestoreKeys(
    desired,
    { ...seen, cluster: { ...seen.cluster!, statuses } },
    {
      member: w.names[0]!,
      snapshot: { name: 'etcd.db', sha256: 'bb', clusterId: '', size: 1 },
      contents: seen.cluster!,
      unresolvedLines: [],
      surveys: [],
      ...surveyed,
    },
  )
const kinds = (made: Plan) => [
  ...new Set((made.kind === 'ready' ? made.stages : made.findings).map(({ kind }) => kind)),
]

describe('the plan of restore-keys', () => {
  const own = [plan(NOTHING), plan({ bytes: 5 * 1024 ** 3 }), plan({}, {}, 'c0ffee')] as const

  const question = { line: '/a,b/', narrow: ['/a,b/'], wide: ['/a', 'b/'] }
  const unclear = planFor({ unresolvedLines: [true, false].map((bothMatch) => ({ ...question, bothMatch })) })

  it.each([
    ['a line that can be read in two ways', unclear, ['unclear-prefix']],
    ['only keys with a lease', plan({ ...NOTHING, leased: SURVEY.missing }), []],
    ['a missing key', plan(), ['write-keys', 'verify']],
    ['a member that is down', plan({}, { statuses: statuses.slice(1) }), ['write-keys']],
    ['equal keys', plan({ ...NOTHING, same: SURVEY.missing }), []],
    ['no quorum', plan({}, { statuses: [] }), ['member-down']],
    ['an alarm', plan({}, { alarms: [{ memberId: '', alarm: 'NOSPACE' }] }), ['alarm']],
    ['a prefix without keys', own[0], ['no-such-keys']],
    ['more than the quota', own[1], ['keys-exceed-quota']],
    ['another ID in confirm', own[2], ['confirm-mismatch']],
  ])('has the expected steps or refusals for %s', (_, made, expected) =>
    expect(kinds(made)).toEqual(expected),
  )

  it('treats a member that denies permission as up, as backup and defrag do', () => {
    const silent = w.names.map((member) => ({ member, reason: 'etcdserver: permission denied' }))
    const observed = { ...seen, silentMembers: silent, cluster: { ...seen.cluster!, statuses: [] } }
    for (const made of [
      refusalOfWrites(asked(), observed)!,
      planBackup(w.desired, observed),
      planDefrag(w.desired, observed),
    ])
      expect(kinds(made)).toEqual(['authentication'])
  })

  it.each([
    ['no member list', undefined],
    ['a member list', { ...seen.cluster!, statuses: [] }],
  ])('reports a member that is down beside members that deny permission, with %s', (_, cluster) => {
    const silent = w.names.map((member, index) => ({
      member,
      reason: index === 0 ? 'context deadline exceeded' : 'etcdserver: permission denied',
    }))
    const observed = { ...seen, silentMembers: silent, cluster }
    for (const made of [
      refusalOfWrites(asked(), observed)!,
      planBackup(w.desired, observed),
      planDefrag(w.desired, observed),
    ])
      expect(findingsOf(made)).toEqual([
        finding('authentication', w.names[1]!),
        finding('authentication', w.names[2]!),
        finding('member-down', w.names[0]!, 'context deadline exceeded'),
      ])
  })

  it('has the expected wording for its refusals', () =>
    expectWording(
      'restore-keys',
      [...own, unclear].flatMap((made) => (made.kind === 'blocked' ? made.findings : [])),
    ))

  it('lists the keys', () =>
    expect(planLines(plan({ different: sampleWithKey(NO_KEYS, '/a/2') }))).toMatchInlineSnapshot(`
    [
      "restore 1 key from etcd.db into cluster cdf818194e3a8c32, without a restart",
      "  Restarts: none",
      "  + restore keys below /a/: 1 missing",
      "    check all 3 members: every endpoint is healthy, and all hold the same data",
      "  note: missing keys: /a/1",
      "  note: values that differ are kept, unless restore-overwrite is true: /a/2",
    ]
  `))

  it.each([
    [undefined, 'warnings'],
    ['revoke', 'notes'],
  ] as const)('with restore-leases %s lists the keys with a lease in its %s', (leases, place) => {
    const desired = { ...asked(), restore: { ...asked().restore!, ...(leases && { leases }) } }
    const made = planFor({ surveys: [{ ...SURVEY, leased: sampleWithKey(NO_KEYS, '/a/lock') }] }, desired)
    expect(made).toMatchObject({
      [place]: expect.arrayContaining([mentioning('lease', '/a/lock')]) as unknown,
    })
  })

  it('fits on a screen with 1,000 prefixes, and its digest covers the last one', () => {
    const surveys = Array.from({ length: 1000 }, (_, n) => ({
      ...SURVEY,
      ...(n % 2 === 0 && NOTHING),
      prefix: `/${n}/`,
    }))
    const made = planFor({ surveys })
    expect(planLines(made).length).toBeLessThan(25)
    expect(planLines(made)).toContain('  + restore keys below 491 more prefixes: 491 missing')
    expect(made).toMatchObject({ warnings: [mentioning('/0/', 'and 480 more')] })
    expect(made).toMatchObject({ stages: [{ items: { length: 500 } }, {}] })
    const other = planFor({ surveys: surveys.with(999, { ...surveys[999]!, sha256: 'cc' }) })
    expect(digestFor(other, asked())).not.toBe(digestFor(made, asked()))
  })

  it('has a digest that depends only on the keys to write', () => {
    const [usual, busier, other] = [{}, { added: 7, different: SURVEY.missing }, { sha256: 'cc' }].map(
      (survey) => digestFor(plan(survey), asked()),
    )
    expect(busier).toBe(usual)
    expect(other).not.toBe(usual)
  })
})

it('restore-keys suggests an earlier snapshot if the latest one has nothing to restore', () => {
  const warnings = (survey: Partial<PrefixSurvey>) => readyOf(plan(survey)).warnings?.join()
  expect(warnings({ ...NOTHING, same: SURVEY.missing })).toContain('a time before it')
  expect(warnings({})).not.toContain('a time before it')
})
