import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { Desired } from '../../../src/cluster/desired.js'
import type { Observed } from '../../../src/cluster/observed.js'
import { minorOf } from '../../../src/cluster/version.js'
import { checkUpgrade } from '../../../src/etcd/releases/upgrade.js'
import { planRun } from '../../../src/plan/make-plan.js'
import type { ReadyPlan } from '../../../src/plan/plan.js'
import { describeIntermediateStep } from '../../../src/plan/release/upgrade.js'
import { membersIn } from '../../../src/plan/stage.js'
import { targetPathTo } from '../../../src/plan/steps/intermediate-targets.js'
import { planJson } from '../../../src/report/json.js'
import { findingsOf, readyOf } from '../acts.js'
import { down, running, runningWith } from '../change/fixtures.js'
import { digestFor } from '../digest.fixture.js'
import { expectWording, finding, mentioning } from '../findings.js'
import * as w from '../fixtures.js'

const to = (version: string, more: Partial<Desired> = {}): Desired => ({
  ...w.desired,
  ...more,
  release: { ...w.desired.release, ...more.release, version },
})
const args = (...flags: readonly string[]): Partial<Desired> => ({
  etcd: { ...w.desired.etcd, args: flags.map((name) => ({ name, value: 'true' })) },
})
const all = (version: string): Observed => running(version, version, version)
const versionsTo = (version: string, observed: Observed): readonly string[] =>
  targetPathTo(to(version), observed, w.now).map(({ release }) => release.version)
const planned = (desired: Desired, observed: Observed) => planRun(desired, observed, { now: w.now })
const findingsFor = (desired: Desired, observed: Observed) => findingsOf(planned(desired, observed).plan)

describe('the upgrade path to a release', () => {
  it.each([
    [['3.4.23'], '3.6.14', ['3.5.37', '3.6.14']],
    [['3.4.23'], '3.7.5', ['3.5.37', '3.6.18', '3.7.5']],
    [['3.4.10'], '3.6.14', ['3.5.37', '3.6.14']],
    [['3.5.30'], '3.7.1', ['3.5.37', '3.6.18', '3.7.1']],
    [['3.5.16'], '3.6.14', ['3.5.37', '3.6.14']],
    [['3.5.37', '3.4.23', '3.4.23'], '3.6.14', ['3.5.37', '3.6.14']],
    [['3.5.33'], '3.6.14', ['3.6.14']],
    [['3.4.23'], '3.5.30', ['3.5.30']],
    [['3.6.14'], '3.6.14', ['3.6.14']],
    // The upgrade began with other intermediate releases. No member repeats or undoes a step.
    [['3.5.33'], '3.7.3', ['3.6.18', '3.7.3']],
    [['3.6.15'], '3.7.3', ['3.7.3']],
    [['3.5.33', '3.4.23', '3.4.23'], '3.6.15', ['3.5.33', '3.6.15']],
    [['3.5.33', '3.5.16', '3.5.16'], '3.7.3', ['3.5.33', '3.6.18', '3.7.3']],
    [['3.6.15', '3.5.33', '3.5.33'], '3.7.3', ['3.6.15', '3.7.3']],
    [['3.6.15', '3.5.33', '3.5.33'], '3.6.15', ['3.6.15']],
    // A release that would need another patch upgrade before the next minor version is not continued.
    [['3.5.30', '3.4.23', '3.4.23'], '3.6.18', ['3.5.37', '3.6.18']],
    [['3.6.5', '3.5.33', '3.5.33'], '3.7.5', ['3.6.18', '3.7.5']],
    // If no path exists, the requested version is returned, and the plan refuses it.
    [['3.4.23'], '3.6.2', ['3.6.2']],
    [['3.7.1'], '3.5.33', ['3.5.33']],
    [['3.6.14', '3.5.25'], '3.6.14', ['3.6.14']],
  ])('from %j to %s is %j', (from, version, way) => {
    const [one = '', two = one, three = one] = from
    expect(versionsTo(version, running(one, two, three))).toEqual(way)
  })

  it('has only valid steps, ends at the requested version, is direct if possible, and ignores host order', async () => {
    const patch = fc.integer({ min: 0, max: 50 })
    const release = fc.tuple(fc.constantFrom('3.4', '3.5', '3.6', '3.7'), patch).map((of) => of.join('.'))
    await fc.assert(
      fc.property(release, patch, release, fc.boolean(), (old, other, asked, mixed) => {
        const second = mixed ? `${minorOf(old)}.${other}` : old
        const way = versionsTo(asked, running(old, second, second))
        expect(versionsTo(asked, running(second, second, old))).toEqual(way)
        expect(way.at(-1)).toBe(asked)
        const evaluate = (from: readonly string[], version: string) =>
          checkUpgrade({ from: from.map((of) => ({ member: 'm', version: of })), to: version, flags: [] })
        if (evaluate([old, second], asked).ok) expect(way).toHaveLength(1)
        if (way.length === 1) return
        way.forEach((version, index) =>
          expect(evaluate(index === 0 ? [old, second] : [way[index - 1]!], version)).toMatchObject({
            ok: true,
          }),
        )
      }),
    )
  })

  it.each([0, 1, 2])('clears v2 content from the WAL first if the version on host %i is unknown', (index) => {
    const v2 = [{ member: 'm', kind: 'found', reason: 'detected custom v2 content in WAL records' }] as const
    const observed = runningWith(['3.5.33', '3.5.33', '3.5.33'], index, (host) => ({
      ...down(host),
      binaries: {},
    }))
    const { plan, target } = planned(to('3.6.14'), { ...observed, upgrade: { v2 } })
    expect(target.release.version).toBe('3.5.33')
    expect(membersIn(readyOf(plan).stages, 'roll')).toHaveLength(3)
    expect(versionsTo('3.6.14', { ...observed, upgrade: { v2 } })).toEqual(['3.5.33', '3.6.14'])
  })

  it.each([
    ['3.7.1', ['10', '10', undefined]],
    ['3.7.3', ['10', '10', undefined]],
    ['3.7.4', ['10', undefined, undefined]],
    ['3.6.15', ['10', undefined]],
  ])(
    'lowers snapshot-count before each release that cannot start on old log entries (target %s)',
    (version, counts) =>
      expect(
        targetPathTo(to(version), all('3.5.16'), w.now).map(
          ({ etcd }) => etcd.args.find(({ name }) => name === 'snapshot-count')?.value,
        ),
      ).toEqual(counts),
  )
})

describe('the plan of an upgrade across several releases', () => {
  const first = planned(to('3.6.14'), all('3.4.23'))
  const plan = first.plan as ReadyPlan

  it('lists every release on the path', () => {
    expect(plan.summary).toMatchInlineSnapshot(
      `"upgrade cluster cdf818194e3a8c32 from 3.4.23 to 3.5.37: restart 3 of 3 members, one at a time; then to 3.6.14 in the same way"`,
    )
    expect(plan.upgrade).toMatchObject({ to: '3.5.37', minor: true })
    expect(planJson(plan).later).toEqual([{ version: '3.6.14', summary: mentioning('3.5.37', '3.6.14') }])
    expect(planJson(plan).later?.[0]?.summary).toMatchInlineSnapshot(
      `"upgrade it from 3.5.37 to 3.6.14: restart all 3 members, one at a time, then save raft snapshots"`,
    )
    expect(first.target.release.version).toBe('3.5.37')
  })

  it('describes a single-member cluster without "one at a time"', () => {
    const members = w.members.slice(0, 1)
    const target = { ...to('3.6.14', { members }), laterTargets: [], isFinal: true }
    expect(describeIntermediateStep(to('3.5.37', { members }), target)).toMatchInlineSnapshot(
      `"upgrade it from 3.5.37 to 3.6.14: restart its member, then save raft snapshots"`,
    )
  })

  it('fetches all releases before anything is changed', () => {
    const [fetch] = plan.stages
    expect(fetch?.kind).toBe('fetch')
    expect(new Set(fetch?.items.map((item) => 'version' in item && item.version))).toEqual(
      new Set(['3.5.37', '3.6.14']),
    )
  })

  it('has a digest that covers the whole path', () => {
    const digestOf = ({ plan: of, target: desired }: ReturnType<typeof planned>) => digestFor(of, desired)
    const digests = ['3.6.14', '3.6.13', '3.5.33'].map((version) =>
      digestOf(planned(to(version), all('3.4.23'))),
    )
    expect(new Set(digests).size).toBe(3)
    expect(digests[0]).toBe(digestOf(first))
  })

  const refusals: readonly [string, Desired, Partial<Observed>, unknown][] = [
    [
      'a flag that an intermediate release does not know',
      to('3.6.14', args('feature-gates')),
      {},
      finding('flag-unknown-to-release', 'etcd-args', '3.6.14', '--feature-gates', '3.5.37'),
    ],
    [
      'enabled authentication',
      to('3.6.14'),
      { upgrade: { authentication: true } },
      finding('release-unreachable', 'version', 'authentication'),
    ],
    [
      'keys of the v2 API',
      to('3.6.14'),
      { upgrade: { v2: [{ member: 'etcd-1', kind: 'found', reason: 'there are keys in the v2store' }] } },
      finding('release-unreachable', 'version', 'etcd-1', 'v2 API'),
    ],
    [
      'an archive that has only one release',
      to('3.6.14', { release: { ...w.desired.release, archive: 'etcd-{arch}.tar.gz' } }),
      {},
      finding('archive-has-one-release', 'archive', '3.5.37', '3.6.14'),
    ],
  ]
  it.each(refusals)('is refused before anything is changed for %s', (_, desired, more, expected) => {
    expect(findingsFor(desired, { ...all('3.4.23'), ...more })).toEqual([expected])
  })

  it('has the expected wording for each refusal', () =>
    expectWording(
      'waypoints',
      refusals.flatMap(([, desired, more]) => findingsFor(desired, { ...all('3.4.23'), ...more })),
    ))

  it('is not refused for v2 content that is only in the WAL, which an earlier step clears', () => {
    const v2 = [{ member: 'm', kind: 'found', reason: 'detected custom v2 content in WAL records' }] as const
    expect(planned(to('3.6.14'), { ...all('3.5.16'), upgrade: { v2 } }).plan.kind).toBe('ready')
  })

  it('requires space for two more releases before it starts', () => {
    const { hosts, ...others } = all('3.4.23')
    const withRoom = (mib: number): Observed => ({
      ...others,
      hosts: hosts.map((host) => ({
        ...host,
        binDir: { ...host.binDir, availableBytes: mib * 1024 * 1024 },
      })),
    })
    expect(planned(to('3.5.33'), withRoom(300)).plan.kind).toBe('ready')
    expect(findingsFor(to('3.6.14'), withRoom(300))).toContainEqual(
      finding('no-space', w.names[0]!, '300 MiB', '400 MiB'),
    )
  })
})
