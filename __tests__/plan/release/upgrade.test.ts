import { describe, expect, it } from 'vitest'
import type { MemberRows, Observed } from '../../../src/cluster/observed.js'
import type { MemberListed } from '../../../src/cluster/status/answers.js'
import { mostCompleteList } from '../../../src/cluster/status/raft-members.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import { planKind } from '../../../src/plan/plan-kind.js'
import { membersIn } from '../../../src/plan/stage.js'
import { targetPathTo } from '../../../src/plan/steps/intermediate-targets.js'
import { findingsOf, readyOf } from '../acts.js'
import {
  type Change,
  changed,
  cluster,
  down,
  planOf,
  running,
  runs,
  statuses,
  unit,
} from '../change/fixtures.js'
import { advice, expectWording, finding, mentioning } from '../findings.js'
import * as w from '../fixtures.js'

const [one, two, three] = w.names as [string, string, string]
const OLD = '3.5.33'
const { members } = cluster
/** The member list entry of an added member, as etcd 3.5.16 stores it. */
const unwritten = (row: MemberListed): MemberListed => ({
  ...row,
  name: '',
  clientUrls: [],
  isLearner: true,
})
const withRows = (seen: Observed, rows: readonly MemberRows[]): Observed => ({ ...seen, upgrade: { rows } })
const rowsOf = (...rows: readonly (readonly MemberListed[])[]): readonly MemberRows[] =>
  w.names.map((member, index) => ({ member, rows: rows[index] ?? members }))
const incomplete = [members[0]!, unwritten(members[1]!), members[2]!]
const itemsOf = (seen: Observed, desired = w.desired): readonly string[] =>
  readyOf(planOf(seen, desired)).stages.flatMap(({ kind, items }) =>
    kind === 'member-rows' ? items.map(({ member }) => member) : [],
  )

describe('the member lists stored in 3.5 databases, before the first restart on 3.6', () => {
  it('are completed if they differ from the live list or cannot be read', () => {
    const seen = running(OLD, OLD, OLD)
    expect(itemsOf(withRows(seen, rowsOf(incomplete, [...members].reverse(), [])))).toEqual([one, three])
    const kinds = readyOf(planOf(withRows(seen, rowsOf(incomplete)))).stages.map(({ kind }) => kind)
    expect(kinds.indexOf('member-rows')).toBeLessThan(kinds.indexOf('roll'))
  })

  it('are left alone if they are correct or 3.6 is not requested', () => {
    const seen = running(OLD, OLD, OLD)
    expect(itemsOf(withRows(seen, rowsOf()))).toEqual([])
    const stays = { ...w.desired, release: { ...w.desired.release, version: '3.5.33' } }
    expect(itemsOf(withRows(running('3.5.30', '3.5.30', '3.5.30'), rowsOf(incomplete)), stays)).toEqual([])
  })

  it('block the upgrade of a member that is down, since its database cannot be written', async () => {
    const seen = changed(
      { 0: runs(OLD), 1: (host) => ({ ...runs(OLD)(host), ...down(host) }), 2: runs(OLD) },
      {
        cluster: {
          ...cluster,
          statuses: statuses(0, [OLD, OLD, OLD]).filter(({ member }) => member !== two),
        },
      },
    )
    const findings = findingsOf(planOf(withRows(seen, rowsOf(members, incomplete))))
    expect(findings).toEqual([finding('member-rows-incomplete', two, '3.6.14')])
    expect(findings[0]?.next).toContain(OLD)
    await expectWording('upgrade-rows', findings)

    const version = findings[0]?.advice?.set?.['version'] ?? ''
    const advised = planOf(seen, { ...w.desired, release: { ...w.desired.release, version } })
    expect(membersIn(readyOf(advised).stages, 'start', 'roll')).toContain(two)
  })
})

it('a member that failed to start on 3.6 first returns to the release of the others, then all upgrade', () => {
  const seen = changed(
    { 0: runs(OLD), 1: down, 2: runs(OLD) },
    {
      cluster: { ...cluster, statuses: statuses(0, [OLD, OLD, OLD]).filter(({ member }) => member !== two) },
    },
  )
  const legs = targetPathTo(w.desired, withRows(seen, rowsOf(members, incomplete)), w.now)
  expect(legs.map(({ release }) => release.version)).toEqual([OLD, '3.6.14'])
})

describe('the member list during a minor upgrade', () => {
  it('is taken from the member with the most complete list', () => {
    const lists = [{ members: incomplete }, { members }, { members: [...members].reverse() }]
    expect(mostCompleteList(lists)).toBe(lists[1])
    expect(mostCompleteList([])).toBeUndefined()
  })

  it('does not make an incompletely listed member look like stale data that must be moved away', async () => {
    const listed = (row: Partial<MemberListed>) => [members[0]!, { ...members[1]!, ...row }, members[2]!]
    const told = statuses(0, ['3.6.14', OLD, '3.6.14']).map((status) => ({
      ...status,
      raft: { term: '4', index: '90' },
    }))
    const seen = changed(
      { 1: runs(OLD) },
      { cluster: { ...cluster, members: listed({ clientUrls: [] }), statuses: told } },
    )
    expect(
      readyOf(planOf(seen)).stages.flatMap(({ kind, items }) => (kind === 'roll' ? items : [])),
    ).toMatchObject([{ member: two }])
    const stopped = changed(
      { 1: (host) => ({ ...runs(OLD)(host), ...down(host) }) },
      {
        cluster: {
          ...cluster,
          members: listed({ clientUrls: [] }),
          statuses: told.filter(({ member }) => member !== two),
        },
      },
    )
    const kind = 'data-of-incompletely-listed-member'
    const findings = findingsOf(planOf(stopped)).filter((found) => found.kind === kind)
    expect(findings).toEqual([advice(kind, two, 'systemctl start etcd')])
    await expectWording('upgrade-list', findings)
  })
})

/** etcdutl, which verifies snapshots, is missing, and the member needs a restart for another reason. */
const withoutTool: Change = (host) => ({
  ...unit('--snapshot-count=50000', '--snapshot-count=7')(host),
  binaries: { etcd: host.binaries.etcd!, etcdctl: host.binaries.etcdctl! },
})
const withoutTools = () => changed({ 0: withoutTool, 1: withoutTool, 2: withoutTool })
const asking = (version: string, when: 'auto' | 'always' | 'never') => ({
  ...w.desired,
  release: { ...w.desired.release, version },
  snapshot: { ...w.desired.snapshot, when },
})

describe('a missing tool for verifying the snapshot before a change', () => {
  it('blocks the plan unless version is set, which installs the tool', async () => {
    const plan = makePlan(asking('', 'always'), withoutTools(), { now: w.now })
    expect(planKind(plan)).toBe('blocked')
    expect(findingsOf(plan)).toEqual([finding('snapshot-tool-missing', two, '/opt/kube/bin/etcdutl')])
    expect(findingsOf(plan)[0]?.next).toEqual(mentioning('version', '3.6.14', 'snapshot', 'never'))
    await expectWording('upgrade-tool', findingsOf(plan))
  })

  it.each<[string, string, 'auto' | 'always' | 'never']>([
    ['version is set, which installs it', '3.6.14', 'always'],
    ['no snapshot is taken because the version stays', '', 'auto'],
    ['snapshot is never', '', 'never'],
  ])('does not matter if %s', (_, version, when) =>
    expect(planKind(makePlan(asking(version, when), withoutTools(), { now: w.now }))).toBe('change'),
  )

  it('does not matter on 3.4, where etcdctl verifies snapshots', () => {
    const observed = running('3.4.23', '3.4.23', '3.4.23')
    const hosts = observed.hosts.map((host) => ({ ...host, ...withoutTool(host) }))
    expect(planKind(makePlan(asking('', 'always'), { ...observed, hosts }, { now: w.now }))).toBe('change')
  })
})

describe('an upgrade from 3.4 if no member reports whether authentication is enabled', () => {
  const planTo = (version: string, ...versions: readonly string[]) =>
    makePlan(
      { ...w.desired, release: { ...w.desired.release, version } },
      { ...running(...versions), upgrade: { authenticationError: 'context deadline exceeded' } },
      { now: w.now },
    )

  it.each([OLD, '3.6.14'])('is refused before the first member gets a release on the way to %s', (version) =>
    expect(findingsOf(planTo(version, '3.4.23', '3.4.23', '3.4.23'))).toEqual([
      finding('release-unreachable', 'version', 'authentication', 'context deadline exceeded'),
    ]),
  )

  it('can be finished once it has begun', () =>
    expect(planKind(planTo(OLD, OLD, '3.4.23', '3.4.23'))).toBe('change'))
})
