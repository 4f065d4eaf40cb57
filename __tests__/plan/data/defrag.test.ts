import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { Desired } from '../../../src/cluster/desired.js'
import type { HostObserved } from '../../../src/cluster/observed-host.js'
import type { MemberStatus, Observed } from '../../../src/cluster/observed.js'
import { defragFindings } from '../../../src/plan/data/defrag.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import type { Plan } from '../../../src/plan/plan.js'
import { findingsOf, readyOf, stagesOf } from '../acts.js'
import { changed, cluster, down, statuses } from '../change/fixtures.js'
import { digestFor } from '../digest.fixture.js'
import { expectWording, finding, mentioning } from '../findings.js'
import * as w from '../fixtures.js'

const MIB = 1024 ** 2
const [one, two, three] = w.names as [string, string, string]

type Sizes = readonly [file: number, inUse: number]
/** Members with databases of these sizes in MiB, led by the first one. */
const holding = (sizes: readonly Sizes[], more: Partial<MemberStatus> = {}): Observed =>
  changed(
    {},
    {
      cluster: {
        ...cluster,
        statuses: statuses(0).map((status, index) => {
          const [file, inUse] = sizes[index]!
          return {
            ...status,
            dbSize: file * MIB,
            dbSizeInUse: inUse * MIB,
            revision: `${70 + index}`,
            ...more,
          }
        }),
      },
    },
  )
const AIRY: Sizes = [500, 100]
const DENSE: Sizes = [500, 400]
const alarmed = (alarm: string, observed = holding([AIRY, AIRY, AIRY])): Observed => ({
  ...observed,
  cluster: { ...observed.cluster!, alarms: [{ memberId: cluster.members[1]!.id, alarm }] },
})
const withHost = (index: number, change: (host: HostObserved) => Partial<HostObserved>): Observed => {
  const observed = holding([AIRY, AIRY, AIRY])
  return {
    ...observed,
    hosts: observed.hosts.map((host, at) => (at === index ? { ...host, ...change(host) } : host)),
  }
}
const defragOf = (more: Partial<Desired['defrag']> = {}): Desired => ({
  ...w.desired,
  operation: 'defrag' as const,
  defrag: { ...w.desired.defrag, ...more },
})
const planOf = (observed: Observed, desired = defragOf()): Plan => makePlan(desired, observed, { now: w.now })
const shown = (plan: Plan): readonly string[] =>
  stagesOf(plan).flatMap(({ kind, items }) => `${kind}: ${items.map(({ member }) => member).join(' ')}`)
const ALL = w.names.join(' ')

describe('a plan to defragment', () => {
  it.each<readonly [string, readonly Sizes[], string]>([
    ['all members, the leader last', [AIRY, AIRY, AIRY], `${two} ${three} ${one}`],
    ['only members above the threshold', [DENSE, AIRY, DENSE], two],
    ['no member with a large unused share but few unused bytes', [[120, 30], AIRY, DENSE], two],
    ['no member with many unused bytes but a small unused share', [[4000, 3000], AIRY, DENSE], two],
    ['a member exactly at the threshold', [[250, 150], DENSE, DENSE], one],
  ])('selects %s', (_, sizes, members) => {
    const plan = readyOf(planOf(holding(sizes)))
    expect(shown(plan)).toEqual([`defragment: ${members}`, `verify: ${ALL}`])
  })

  it('lists skipped members with their sizes, and is empty if all are skipped', () => {
    const plan = readyOf(planOf(holding([DENSE, DENSE, DENSE])))
    expect(plan.stages).toEqual([])
    expect(plan.summary).toMatch(/^nothing to change: .*\(defrag-threshold: 40 % and 100\.0 MiB\)$/)
    expect(plan.notes?.[1]).toBe(`${two} is skipped: 100.0 MiB of 500.0 MiB (20 %) are unused`)
  })

  const oneDown = withHost(1, down)
  const others = oneDown.cluster!.statuses!.filter(({ member }) => member !== two)
  const refusals: readonly [string, Observed, unknown][] = [
    [
      'a member that is down',
      { ...oneDown, cluster: { ...cluster, statuses: others } },
      finding('member-down', two, 'failed'),
    ],

    ['a full database', alarmed('NOSPACE'), finding('database-full', two, '500.0 MiB', '8192.0 MiB')],
    [
      'a disk without space for the new database file',
      withHost(1, ({ dataDir }) => ({ dataDir: { ...dataDir, availableBytes: 100 * MIB } })),
      finding('no-space', two, '100.0 MiB', '184.0 MiB'),
    ],
    [
      'data that is not in data-dir',
      withHost(1, () => ({ hasMemberData: false })),
      finding('data-missing', two, '/var/lib/etcd'),
    ],
    ['no cluster', w.freshState, finding('no-member-answers', 'the cluster')],
  ]
  it.each<readonly [string, Observed, unknown]>([
    ...refusals,
    [
      'members with different data',
      changed({}, { cluster: { ...cluster, divergence: { shownBy: 'hashes', sides: [] } } }),
      finding('data-diverged', 'the cluster'),
    ],
    [
      'a learner',
      changed(
        {},
        {
          cluster: {
            ...cluster,
            members: cluster.members.map((row) => ({ ...row, isLearner: row.name === two })),
          },
        },
      ),
      expect.objectContaining({ kind: 'learner' }),
    ],
    ['a CORRUPT alarm', alarmed('CORRUPT'), finding('alarm', two, 'CORRUPT')],
    [
      'authentication',
      {
        ...holding([AIRY, AIRY, AIRY]),
        deniedAccess: [{ members: [one], user: 'etcd', reason: 'etcdserver: permission denied' }],
      },
      finding('authentication', one, 'defragment'),
    ],
  ])('is blocked by %s', (_, seen, expected) => {
    expect(findingsOf(planOf(seen))[0]).toEqual(expected)
  })

  it('has the expected wording for its refusals', () =>
    expectWording(
      'defrag',
      refusals.flatMap(([, seen]) => defragFindings(defragOf(), seen, w.names)),
    ))

  it('requires allow-downtime for a single-member cluster', () => {
    const observed = holding([AIRY, AIRY, AIRY])
    const only = w.desired.members.slice(0, 1)
    const alone: Observed = {
      ...observed,
      hosts: observed.hosts.slice(0, 1),
      cluster: {
        ...observed.cluster!,
        members: cluster.members.slice(0, 1),
        statuses: observed.cluster!.statuses!.slice(0, 1),
      },
    }
    const desired = { ...defragOf(), members: only }
    expect(findingsOf(planOf(alone, desired))).toMatchObject([
      { kind: 'downtime-not-allowed', member: one, next: mentioning('allow-downtime') },
    ])
    const allowed = { ...desired, roll: { ...desired.roll, allowDowntime: true } }
    expect(shown(planOf(alone, allowed))[0]).toBe(`defragment: ${one}`)
  })
})

describe('a plan to recover a full database', () => {
  const recovering = defragOf({ recoverSpace: true })

  it('compacts to the newest revision, defragments every member, and then disarms the alarm', () => {
    const plan = readyOf(planOf(alarmed('NOSPACE', holding([AIRY, DENSE, DENSE])), recovering))
    expect(shown(plan)).toEqual([
      `compact: ${ALL}`,
      `defragment: ${two} ${three} ${one}`,
      `disarm: ${two}`,
      `verify: ${ALL}`,
    ])
    expect(plan.stages[0]?.items[0]?.reason).toContain('to revision 72, the newest one')
  })

  const withFree = (mebibytes: number): Observed =>
    alarmed(
      'NOSPACE',
      withHost(1, ({ dataDir }) => ({ dataDir: { ...dataDir, availableBytes: mebibytes * MIB } })),
    )

  it('is refused before any history is deleted, if no compaction could make the new file fit', () =>
    expect(findingsOf(planOf(withFree(8), recovering))).toEqual([
      finding('no-space', two, '8.0 MiB', 'at least 64.0 MiB'),
    ]))

  it('warns if the new file fits only if the compaction frees enough space', () => {
    expect(readyOf(planOf(withFree(100), recovering)).warnings).toEqual([mentioning('up to 184.0 MiB')])
    expect(readyOf(planOf(withFree(184), recovering)).warnings).toBeUndefined()
  })

  it.each<[Sizes, string]>([
    [[7000, 7000], 'only once the alarm NOSPACE is raised; run the diagnose operation'],
    [[7000, 5000], 'defrag-threshold: 10% 1MiB'],
  ])('only gives advice near the quota, before NOSPACE is raised (database sizes %j MiB)', (sizes, advice) =>
    expect(readyOf(planOf(holding([sizes, sizes, [7000, 100]]), recovering)).warnings).toEqual([
      expect.stringMatching(new RegExp(`^${one}, ${two}: .*80 %.*${advice}`)),
    ]),
  )

  it('is an ordinary defragmentation without an alarm, and is refused during a CORRUPT alarm', () => {
    expect(shown(planOf(holding([AIRY, DENSE, DENSE]), recovering))[0]).toBe(`defragment: ${one}`)
    expect(planOf(alarmed('CORRUPT'), recovering).kind).toBe('blocked')
  })
})

describe('a defragmentation plan for random database sizes', () => {
  const sizes = fc.tuple(fc.integer({ min: 1, max: 9000 }), fc.integer({ min: 1, max: 100 }))
  const observed = fc.tuple(sizes, sizes, sizes, fc.constantFrom('', 'NOSPACE', 'CORRUPT', 'alarm 7'))

  it('selects the members above the threshold, puts the leader last, and tolerates no alarm but NOSPACE', async () => {
    await fc.assert(
      fc.property(observed, fc.boolean(), ([a, b, c, alarm], recoverSpace) => {
        const given = [a, b, c].map(([file, percent]): Sizes => [file, (file * percent) / 100])
        const quiet = holding(given)
        const seen = alarm === '' ? quiet : alarmed(alarm, quiet)
        const plan = planOf(seen, defragOf({ recoverSpace }))
        const members = stagesOf(plan).flatMap(({ kind, items }) =>
          kind === 'defragment' ? items.map(({ member }) => member) : [],
        )
        if (!['', 'NOSPACE'].includes(alarm) || (alarm === 'NOSPACE' && !recoverSpace)) {
          expect(plan.kind).toBe('blocked')
          return
        }
        if (members.includes(one)) expect(members.at(-1)).toBe(one)
        const recovers = alarm === 'NOSPACE'
        for (const [index, name] of w.names.entries()) {
          const [file, inUse] = given[index]!
          const pays = file - inUse >= 100 && file - inUse >= 0.4 * file
          expect(members.includes(name)).toBe(recovers || pays)
        }
        // The order of the statuses must not affect the digest.
        const turned = {
          ...seen,
          cluster: { ...seen.cluster!, statuses: seen.cluster!.statuses!.toReversed() },
        }
        const desired = defragOf({ recoverSpace })
        expect(digestFor(planOf(turned, desired), desired)).toBe(digestFor(plan, desired))
      }),
      { numRuns: 500 },
    )
  })
})

it('defrag is refused while a member uses an outdated member list', () => {
  const raftMembers = { now: { voters: ['abc'], learners: [] } }
  expect(findingsOf(planOf(withHost(1, () => ({ raftMembers }))))).toEqual([finding('old-members', two)])
})

it('defrag disarms the NOSPACE alarm of a member that no longer exists', () => {
  const observed = holding([AIRY, AIRY, AIRY])
  const orphaned = {
    ...observed,
    cluster: { ...observed.cluster!, alarms: [{ memberId: 'dead', alarm: 'NOSPACE' }] },
  }
  expect(findingsOf(planOf(orphaned))).toEqual([finding('database-full', 'dead', 'no longer a member')])
  expect(stagesOf(planOf(orphaned, defragOf({ recoverSpace: true })))).toContainEqual({
    kind: 'disarm',
    items: [{ member: one, reason: mentioning('dead', 'no longer exists') }],
  })
})
