import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { Desired, EtcdFlag } from '../../../src/cluster/desired.js'
import type { BinaryFact } from '../../../src/cluster/facts/service.js'
import type { Member } from '../../../src/cluster/member.js'
import type { HostObserved } from '../../../src/cluster/observed-host.js'
import type { Observed } from '../../../src/cluster/observed.js'
import { parseExecStart } from '../../../src/etcd/unit/parse-unit.js'
import { wantedUnit } from '../../../src/plan/differences/unit.js'
import { makePlan, planRun } from '../../../src/plan/make-plan.js'
import { planKind } from '../../../src/plan/plan-kind.js'
import { IS_LONG_RUN } from '../../long.js'
import { actsOf, findingsOf, readyOf } from '../acts.js'
import { statuses } from '../change/fixtures.js'
import { digestFor } from '../digest.fixture.js'
import { expectWording, advice, finding } from '../findings.js'
import * as w from '../fixtures.js'

const leftOut: Desired = {
  ...w.desired,
  release: { ...w.desired.release, version: '' },
  etcd: { ...w.desired.etcd, clusterToken: '' },
}
const planned = (observed: Observed) => planRun(leftOut, observed, { now: w.now })

const VERSIONS = ['3.4.23', '3.5.33', '3.6.14', '3.7.1', '3.9.99', ''] as const
const anyVersion = fc.constantFrom(...VERSIONS)
const anyBinary: fc.Arbitrary<BinaryFact | undefined> = fc.option(
  anyVersion.map((version) => ({ sha256: `sum of ${version}`, version })),
  { nil: undefined, freq: 8 },
)

/** A member in any state: binaries replaced, tools missing or different, unit changed, up or down. */
const anyMember = (index: number): fc.Arbitrary<HostObserved> => {
  const host = w.runningHost(w.members[index]!)
  return fc
    .record({
      etcd: anyBinary,
      etcdctl: anyBinary,
      etcdutl: anyBinary,
      exeOf: fc.option(anyVersion, { nil: undefined, freq: 3 }),
      up: fc.constantFrom(true, true, true, false),
      flag: fc.constantFrom('--snapshot-count=50000', '--snapshot-count=7'),
      token: fc.constantFrom('etcd-cluster-0', 'other'),
    })
    .map(({ etcd, etcdctl, etcdutl, exeOf, up, flag, token }) => ({
      ...host,
      binaries: { ...(etcd && { etcd }), ...(etcdctl && { etcdctl }), ...(etcdutl && { etcdutl }) },
      process: up ? { ...host.process!, exeSha256: `sum of ${exeOf ?? etcd?.version ?? ''}` } : undefined,
      service: {
        ...host.service,
        activeState: up ? 'active' : 'failed',
        unit: {
          ...host.service.unit!,
          text: host.service
            .unit!.text.replace('--snapshot-count=50000', flag)
            .replace('token=etcd-cluster-0', `token=${token}`),
        },
      },
    }))
}

/** Random clusters whose members mostly run the same version. */
const anyCluster: fc.Arbitrary<Observed> = fc
  .record({
    hosts: fc.tuple(anyMember(0), anyMember(1), anyMember(2)),
    same: fc.option(fc.constantFrom(...VERSIONS.slice(0, -1)), { nil: undefined, freq: 3 }),
    tells: fc.tuple(fc.boolean(), fc.boolean(), fc.boolean()),
    versions: fc.array(fc.constantFrom('3.5.33', '3.6.14'), { minLength: 3, maxLength: 3 }),
  })
  .map(({ hosts, same, tells, versions }) => {
    const seen = hosts.map((host): HostObserved => {
      if (same === undefined) return host
      const etcd = { sha256: `sum of ${same}`, version: same }
      return {
        ...host,
        binaries: { ...host.binaries, etcd },
        process: host.process && { ...host.process, exeSha256: etcd.sha256 },
      }
    })
    const told = statuses(0, same === undefined ? versions : [same, same, same]).filter(
      (_, index) => tells[index] && seen[index]?.process !== undefined,
    )
    return w.observedState(seen, {
      cluster: { ...w.cluster, ...(told.length > 0 ? { statuses: told } : {}) },
    })
  })

describe('with version and cluster-token omitted', () => {
  it('no plan changes, fetches or installs a release, or mentions a token', async () => {
    const kinds = new Map<string, number>()
    await fc.assert(
      fc.property(anyCluster, (observed) => {
        const { plan, target: desired } = planned(observed)
        kinds.set(planKind(plan), (kinds.get(planKind(plan)) ?? 0) + 1)
        const ready = plan.kind === 'ready' ? plan : undefined
        expect(ready?.upgrade).toBeUndefined()
        for (const step of actsOf(plan)) {
          expect(['correct', 'roll', 'staging', 'snapshot']).toContain(step.kind)
          if (step.kind === 'roll') expect(step.parts).not.toContain('release')
        }
        const changed = (ready?.files ?? []).flatMap(({ diff }) =>
          diff.filter((line) => !line.startsWith(' ')),
        )
        expect(JSON.stringify([{ ...plan, files: [], units: [] }, changed])).not.toContain(
          'initial-cluster-token',
        )
        if (plan.kind === 'blocked') return
        // Every member restarts with the version that it runs now.
        for (const { binaries } of observed.hosts)
          expect(binaries.etcd?.version).toBe(desired.release.version)
      }),
      // Random clusters are rarely converged, so one converged cluster is always included.
      { numRuns: IS_LONG_RUN ? 150 : 60, examples: [[w.convergedState]] },
    )
    // Otherwise the property might hold only because some kind of plan never occurs.
    for (const kind of ['none', 'change', 'blocked']) expect(kinds.get(kind) ?? 0, kind).toBeGreaterThan(0)
  })

  it('the same observation gives the same plan and the same digest', async () => {
    const anyWorld = fc.oneof(anyCluster, fc.constant(w.freshState))
    await fc.assert(
      fc.property(anyWorld, (observed) => {
        const [one, other] = [
          planned(observed),
          planned({ ...observed, hosts: [...observed.hosts].reverse() }),
        ]
        const digest = (of: typeof one) => digestFor(of.plan, { ...of.target, etcd: leftOut.etcd })
        expect(digest(other)).toBe(digest(one))
        expect(planned(observed)).toEqual(one)
      }),
      { numRuns: IS_LONG_RUN ? 40 : 10 },
    )
  })
})

const KEPT: readonly EtcdFlag[] = [
  { name: 'unsafe-no-fsync', value: 'true' },
  { name: 'strict-reconfig-check', value: 'false' },
  { name: 'experimental-peer-skip-client-san-verification', value: 'true' },
  { name: 'self-signed-cert-validity', value: '1' },
  { name: 'log-outputs', value: '/var/lib/etcd/etcd.log' },
]

const asking = (...args: readonly EtcdFlag[]) => ({ ...w.desired, etcd: { ...w.desired.etcd, args } })
const plan = (observed: Observed, ...args: readonly EtcdFlag[]) =>
  makePlan(asking(...args), observed, { now: w.now })

const runningWith = (args: readonly EtcdFlag[], member: Member): HostObserved => {
  const host = w.runningHost(member)
  const text = wantedUnit(asking(...args), member)
  return {
    ...host,
    service: { ...host.service, unit: { ...host.service.unit!, text } },
    process: { ...host.process!, argv: parseExecStart(text)! },
  }
}

/** A cluster in which the members at these indexes were deployed with the flags. */
const clusterWith = (args: readonly EtcdFlag[], holders = [0, 1, 2]): Observed =>
  w.observedState(
    w.members.map((member, index) => runningWith(holders.includes(index) ? args : [], member)),
    { cluster: w.cluster },
  )

describe('an unsafe flag that may be kept but not added', () => {
  it.each(KEPT)('--$name is kept with a warning if all members run with it', (flag) => {
    const made = plan(clusterWith([flag]), flag)
    expect(planKind(made)).toBe('none')
    const warnings = (readyOf(made).warnings ?? []).filter((line) => line.includes(`--${flag.name}=`))
    expect(warnings).toHaveLength(3)
    expect(warnings[0]).toContain('it stays until you remove it from etcd-args')
  })

  it.each(KEPT)(
    '--$name is refused for a new cluster, and if any member would newly get it',
    async (flag) => {
      const fresh = plan(w.freshState, flag)
      expect(planKind(fresh)).toBe('blocked')
      expect(findingsOf(fresh)[0]).toEqual(finding('flag-unsafe', 'etcd-args', `--${flag.name}`))
      await expectWording(`unsafe-${flag.name}`, findingsOf(fresh))
      expect(findingsOf(plan(clusterWith([]), flag))[0]).toEqual(
        finding('flag-unsafe', 'etcd-args', `--${flag.name}`),
      )
      expect(findingsOf(plan(clusterWith([flag], [0, 1]), flag))[0]).toEqual(
        advice('flag-unsafe', 'etcd-args', w.names[2]!),
      )
    },
  )

  it('is refused with the advice to leave it out, or to use a safe value', () => {
    const plans = KEPT.flatMap((flag) => [plan(w.freshState, flag), plan(clusterWith([flag], [0, 1]), flag)])
    expect(new Set(plans.map((refused) => findingsOf(refused)[0]?.next))).toMatchInlineSnapshot(`
  Set {
    "leave it out: only a cluster that already runs with it may keep it",
    "leave it out: etcd-10.0.0.3 runs without it",
    "add stderr (as in stderr,FILE), or leave it out: only a cluster that already runs with it may keep it",
    "add stderr (as in stderr,FILE), or leave it out: etcd-10.0.0.3 runs without it",
  }
`)
  })

  it('is reported together with the other problems that block a bootstrap', () => {
    const [first, ...others] = w.members.map(w.readyHost)
    const observed = w.observedState([{ ...first!, init: 'openrc' }, ...others])
    const alone = findingsOf(plan(observed)).length
    expect(alone).toBeGreaterThan(0)
    expect(findingsOf(plan(observed, ...KEPT))).toHaveLength(alone + KEPT.length)
  })

  it('is recognized under its name in the running release', () => {
    const [, , old] = KEPT
    const renamed = { name: 'peer-skip-client-san-verification', value: 'true' }
    expect(planKind(plan(clusterWith([old!]), renamed))).toBe('change')
  })
})
