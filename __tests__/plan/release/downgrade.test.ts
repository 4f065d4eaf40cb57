import { describe, expect, it } from 'vitest'
import type { Desired } from '../../../src/cluster/desired.js'
import type { MemberStatus, Observed } from '../../../src/cluster/observed.js'
import { raftMembersOf } from '../../../src/cluster/status/raft-members.js'
import { planRun } from '../../../src/plan/make-plan.js'
import type { Finding, Plan } from '../../../src/plan/plan.js'
import { readyOf } from '../acts.js'
import { running } from '../change/fixtures.js'
import { digestFor } from '../digest.fixture.js'
import { expectWording } from '../findings.js'
import { planOf, rows, stopped } from '../members/fixtures.js'
import * as w from '../fixtures.js'

const [V35, V36, V37] = ['3.5.37', '3.6.14', '3.7.1']
const ENABLED = { storageVersion: '3.5.0', downgradeTo: '3.5.0' }
const LOWERED = { storageVersion: '3.5.0' }

const to = (version: string, more: Partial<Desired> = {}): Partial<Desired> => ({
  release: { ...w.desired.release, version },
  ...more,
})
const back = (version = V35, more: Partial<Desired> = {}) => to(version, { allowDowngrade: true, ...more })
const withArgs = (name: string, value: string) => ({ etcd: { ...w.desired.etcd, args: [{ name, value }] } })

/** Members on these releases. Those from 3.6 on report `status`, or else their own storage version. */
const on = (versions: readonly string[], status: Partial<MemberStatus> = {}): Observed => {
  const observed = running(...versions)
  const statuses = observed.cluster!.statuses!.map((one) =>
    one.version === V35
      ? { ...one, storageVersion: '' }
      : { ...one, storageVersion: `${one.version.slice(0, 3)}.0`, ...status },
  )
  return { ...observed, cluster: { ...observed.cluster!, statuses } }
}
const all = (version: string, status?: Partial<MemberStatus>) => on([version, version, version], status)
/** Adds the marker file, which shows that this action enabled the downgrade and not a person. */
const noted = (observed: Observed): Observed => ({
  ...observed,
  hosts: observed.hosts.map((host) => ({ ...host, hasDowngradeMarker: true })),
})
/** The third member is stopped, with its data or without. */
const thirdDown = (observed: Observed, hasData = true): Observed => {
  const dataOf = hasData ? { clusterId: w.cluster.clusterId, memberId: rows[2]!.id } : undefined
  const host = stopped(dataOf, { binaries: observed.hosts[2]!.binaries })(w.members[2]!)
  const cluster = { ...observed.cluster!, statuses: observed.cluster!.statuses!.slice(0, 2) }
  return { ...observed, hosts: observed.hosts.with(2, host), cluster }
}

const SHOWN = /downgrade|snapshot|roll|join/
/** The release of each step, and the stages that matter here. */
const outline = (observed: Observed, asked: Partial<Desired>): string => {
  const { plan, target } = planRun({ ...w.desired, ...asked }, observed, { now: w.now })
  if (plan.kind === 'blocked')
    return `refused: ${[...new Set(plan.findings.map(({ kind }) => kind))].join(' ')}`
  return (plan.steps ?? [{ ...plan, version: target.release.version }])
    .map(({ version, stages }) => [
      version,
      ...stages.map(({ kind }) => kind).filter((kind) => SHOWN.test(kind)),
    ])
    .map((words) => words.join(' '))
    .join('; ')
}
const refusalOf = (plan: Plan): readonly Finding[] => (plan.kind === 'blocked' ? plan.findings : [])

const ALL_STAGES = `${V35} snapshot enable-downgrade roll end-downgrade`
const THE_REST = `${V35} snapshot roll end-downgrade`
const UNDONE = `${V36} cancel-downgrade snapshot roll end-downgrade late-save-snapshots`
const CANCELLED = `${V36} cancel-downgrade`

describe('allow-downgrade', () => {
  it.each([
    [V36, V35, ALL_STAGES],
    [V37, V36, `${V36} snapshot enable-downgrade roll end-downgrade late-save-snapshots`],
    [V36, V36, V36],
    [V36, '3.6.11', '3.6.11 snapshot roll'],
  ])('plans the expected steps from %s to %s', (from, version, expected) =>
    expect(outline(all(from), back(version))).toBe(expected),
  )

  it('does not warn about a stale version, and notes that 3.6 snapshots need 3.6 to restore', () => {
    const { warnings = [], notes, summary } = readyOf(planOf(all(V36), back()))
    expect(warnings.filter((warning) => warning.startsWith('version asks'))).toEqual([])
    expect(notes).toContain(
      'snapshots that were taken on 3.6 can be restored as a whole only with 3.6: take a backup after this run',
    )
    expect(summary).toMatch(/^downgrade cluster \w+ from 3\.6\.14 to 3\.5\.37: restart 3 of 3/)
  })

  it('does not save raft snapshots first, because enabling the downgrade saves them', () => {
    const old = { voters: ['a', 'b', 'c'], learners: [] }
    const raftMembers = { snapshot: { raft: old, listed: raftMembersOf(rows) }, now: raftMembersOf(rows) }
    const observed = { ...all(V36), hosts: all(V36).hosts.map((host) => ({ ...host, raftMembers })) }
    expect(outline(observed, to(V36))).toBe(`${V36} save-snapshots`)
    expect(outline(observed, back())).toBe(ALL_STAGES)
  })

  const oldTools = all(V36).hosts.map((host) => ({
    ...host,
    binaries: { ...host.binaries, etcdctl: { sha256: 'old', version: V35 } },
  }))
  const REFUSED: readonly (readonly [string, Observed, Partial<Desired>, string])[] = [
    ['if the input is not set', all(V36), to(V35), 'release-unreachable'],
    ['across two minor versions', all(V37), back(), 'release-unreachable'],
    ['to 3.4', all(V35), back('3.4.45'), 'release-unreachable'],
    ['to a patch that cannot be upgraded to 3.6', all(V36), back('3.5.25'), 'release-unreachable'],
    ['to a patch that cannot be upgraded to 3.7', all(V37), back('3.6.10'), 'release-unreachable'],
    ['from a minor version without known rules', all('3.8.0'), back(V37), 'release-unreachable'],
    ['while a member is down', thirdDown(all(V36)), back(), 'member-down'],
    [
      'if a stopped member got the older binary before the downgrade was enabled',
      thirdDown(on([V36, V36, V35])),
      back(),
      'release-unreachable',
    ],
    [
      'if etcdctl is too old to enable a downgrade',
      { ...all(V36), hosts: oldTools },
      back(),
      'downgrade-tool-missing',
    ],
    [
      'with a feature gate that 3.6 lacks',
      all(V37),
      back(V36, withArgs('feature-gates', 'PriorityRequest=true')),
      'flag-unknown-to-release',
    ],
    [
      'if a member must join while a manually enabled downgrade is active',
      thirdDown(all(V36, ENABLED), false),
      to(V36),
      'downgrade-enabled',
    ],
  ]
  it.each(REFUSED)('a downgrade is refused %s', (_, observed, asked, kind) =>
    expect(outline(observed, asked)).toBe(`refused: ${kind}`),
  )

  it('has the expected wording for each refusal', () =>
    expectWording(
      'downgrade',
      REFUSED.flatMap(([, observed, asked]) => refusalOf(planOf(observed, asked))),
    ))

  it.each([
    [V36, '3.5.16'],
    [V37, V35],
  ])('is not advised again if already set, nor is staying on etcd %s', (from, version) => {
    const { next } = refusalOf(planOf(all(from), back(version)))[0]!
    expect(next).not.toMatch(/allow-downgrade|leave it out/)
  })

  it.each([V35, '3.5.16'])('is advised for %s, and following the advice gives a valid plan', (version) => {
    const { set = {} } = refusalOf(planOf(all(V36), to(version)))[0]!.advice!
    expect(set['allow-downgrade']).toBe('true')
    expect(outline(all(V36), back(set['version'] ?? version))).toBe(ALL_STAGES)
  })

  it("translates the flags that members keep from another tool's unit, or refuses them", () => {
    const keeping = (name: string, value: string): Partial<Desired> => {
      const inherited = w.names.map((member) => ({ member, flags: [{ name, value }], urls: [], lines: [] }))
      return back(V35, { etcd: { ...w.desired.etcd, inherited } })
    }
    const { units } = readyOf(planOf(all(V36), keeping('feature-gates', 'InitialCorruptCheck=true')))
    expect(units[0]!.text).toContain('--experimental-initial-corrupt-check=true')
    expect(units[0]!.text).not.toContain('--feature-gates')
    expect(outline(all(V36), keeping('log-format', 'console'))).toBe('refused: flag-unknown-to-release')
  })
})

describe('unfinished work first: an interrupted downgrade', () => {
  it.each<[point: string, world: Observed, same: string, earlier: string, omitted: string]>([
    ['if it stopped before the downgrade was enabled', noted(all(V36)), ALL_STAGES, CANCELLED, CANCELLED],
    [
      'if it stopped while the storage version was being lowered',
      noted(all(V36, { downgradeTo: '3.5.0' })),
      ALL_STAGES,
      CANCELLED,
      CANCELLED,
    ],
    [
      'if all members are back on the newer binary and it is still enabled',
      noted(all(V36, ENABLED)),
      ALL_STAGES,
      CANCELLED,
      CANCELLED,
    ],
    ['if it stopped after the first member', noted(on([V36, V35, V36], ENABLED)), THE_REST, UNDONE, UNDONE],
    ['if a 3.5 leader has ended it halfway', noted(on([V35, V36, V36], LOWERED)), THE_REST, UNDONE, UNDONE],
    [
      'if the only 3.5 member has then returned to 3.6',
      noted(all(V36, LOWERED)),
      ALL_STAGES,
      CANCELLED,
      CANCELLED,
    ],
    [
      'if it stopped after the last member',
      noted(all(V35)),
      `${V35} cancel-downgrade`,
      UNDONE,
      `${V35} cancel-downgrade`,
    ],
  ])('%s', (_, observed, ...expected) =>
    expect([back(), to(V36), to('')].map((asked) => outline(observed, asked))).toEqual(expected),
  )

  it('starts with a rollback if an unconfirmed change has installed the older binaries', () => {
    const observed = noted(all(V36, ENABLED))
    const { binaries } = all(V35).hosts[1]!
    const swapped = {
      ...observed,
      hosts: observed.hosts.with(1, { ...observed.hosts[1]!, binaries, unconfirmed: true }),
    }
    for (const asked of [back(), to(V36), to('')])
      expect(readyOf(planOf(swapped, asked)).stages[0]?.kind).toBe('revert-leftovers')
  })

  it('that left the downgrade enabled still needs allow-downgrade to continue', () =>
    expect(outline(noted(all(V36, ENABLED)), to(V35))).toBe('refused: release-unreachable'))

  it('keeps its approved plan digest valid until a member has been downgraded', () => {
    const digestOf = (observed: Observed) => digestFor(planOf(observed, back()), { ...w.desired, ...back() })
    expect(digestOf(noted(all(V36, ENABLED)))).toBe(digestOf(all(V36)))
  })

  it('is cancelled before a lost member is replaced, after which the run continues', () => {
    const joined = (version: string) => `${version} cancel-downgrade snapshot join`
    const halfWay = noted(thirdDown(on([V35, V36, V36], ENABLED), false))
    expect(outline(halfWay, back())).toBe(`${joined(V35)}; ${THE_REST}`)
    expect(outline(halfWay, to(''))).toBe(`${joined(V35)}; ${UNDONE}`)
    expect(outline(noted(thirdDown(all(V36, ENABLED), false)), back())).toBe(
      `${joined(V36)} late-save-snapshots; ${ALL_STAGES}`,
    )
  })
})

describe('a manually enabled downgrade', () => {
  it.each<[string, Observed, Partial<Desired>, string]>([
    ['replaces allow-downgrade once the storage version is lowered', all(V36, ENABLED), to(V35), THE_REST],
    ['is waited for if allow-downgrade is set', all(V36, { downgradeTo: '3.5.0' }), back(), ALL_STAGES],
    ['stays enabled if version is not set', all(V36, ENABLED), to(''), V36],
    ['is not undone halfway', on([V35, V36, V36], ENABLED), to(V36), 'refused: release-unreachable'],
  ])('%s', (_, observed, asked, expected) => expect(outline(observed, asked)).toBe(expected))
})
