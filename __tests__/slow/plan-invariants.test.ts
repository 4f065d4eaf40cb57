import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { quorumOf } from '../../src/cluster/member.js'
import type { HostObserved } from '../../src/cluster/observed-host.js'
import type { Observed } from '../../src/cluster/observed.js'
import { unitRequiresWal } from '../../src/etcd/unit/unit.js'
import { makePlan } from '../../src/plan/make-plan.js'
import { planKind } from '../../src/plan/plan-kind.js'
import { IS_LONG_RUN } from '../long.js'
import { actsOf, findingsOf } from '../plan/acts.js'
import { anyObserved, nearlyBlankObserved } from '../plan/any-observed.js'
import * as w from '../plan/fixtures.js'

const planOf = (observed: Observed) => makePlan(w.desired, observed, { now: w.now })

const holdsUnmarkedData = (host: HostObserved): boolean =>
  host.hasMemberData && host.bootstrapMarker !== w.marker

/** Whether the host runs, or would run, an etcd that is not part of our bootstrap. */
const hasOtherEtcd = (host: HostObserved): boolean =>
  host.otherRunningEtcds.length > 0 ||
  (host.process !== undefined && !host.hasMemberData && host.bootstrapMarker === undefined)

describe('safe bootstrap: only empty hosts are bootstrapped', () => {
  it('never bootstraps if any host has data without the bootstrap marker file, or another etcd', async () => {
    let bootstraps = 0
    await fc.assert(
      fc.property(fc.oneof(anyObserved, nearlyBlankObserved), (observed) => {
        const plan = planOf(observed)
        const starts = actsOf(plan).some(({ kind }) => kind === 'bootstrap')
        if (starts) bootstraps++
        if (observed.hosts.some((host) => holdsUnmarkedData(host) || hasOtherEtcd(host)))
          expect(starts).toBe(false)
        if (['none', 'blocked'].includes(planKind(plan))) expect(actsOf(plan)).toEqual([])
      }),
      { numRuns: IS_LONG_RUN ? 6000 : 600 },
    )
    // Without any bootstrap, the invariant would hold trivially.
    expect(bootstraps).toBeGreaterThan(20)
  })

  it('never starts a member whose required WAL is missing, or bootstraps the others', async () => {
    await fc.assert(
      fc.property(anyObserved, (observed) => {
        const gone = ({ service, hasMemberData, process }: HostObserved): boolean =>
          unitRequiresWal(service.unit?.text ?? '', w.desired.layout) &&
          !hasMemberData &&
          process === undefined
        const lost = observed.hosts.filter(gone).map(({ member }) => member)
        fc.pre(lost.length > 0)
        const plan = planOf(observed)
        if (plan.kind === 'blocked') return
        // If the others answer, the member is removed from the member list and joins again.
        const acts = actsOf(plan)
        const of = (kind: string): readonly string[] =>
          acts.filter((act) => act.kind === kind).map(({ member }) => member)
        expect(observed.cluster).toBeDefined()
        expect(of('bootstrap')).toEqual([])
        expect(of('roll').filter((member) => lost.includes(member))).toEqual([])
        expect(of('start').filter((member) => lost.includes(member))).toEqual([])
        // Stopped members with data are started first. The others follow once those serve.
        if (of('start').length > 0) return
        expect(of('take-out')).toEqual(expect.arrayContaining(lost))
        // Removing a member needs a quorum, so the remaining members must form one.
        const voters = observed.cluster?.members.filter(({ isLearner }) => !isLearner).length ?? 0
        expect(voters - lost.length).toBeGreaterThanOrEqual(quorumOf(voters))
      }),
      { numRuns: IS_LONG_RUN ? 300 : 100 },
    )
  })

  it('never bootstraps an empty member while others have data, unless it has the marker file of an unfinished bootstrap', async () => {
    await fc.assert(
      fc.property(anyObserved, (observed) => {
        const empty = observed.hosts.filter(({ hasMemberData }) => !hasMemberData)
        const unmarked = empty.filter(({ bootstrapMarker }) => bootstrapMarker !== w.marker)
        fc.pre(empty.length < observed.hosts.length && unmarked.length > 0)
        expect(planKind(planOf(observed))).not.toBe('bootstrap')
      }),
      { numRuns: IS_LONG_RUN ? 500 : 150 },
    )
  })

  it('never bootstraps a majority of empty members once one member has been ready', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 0, max: 2 }), fc.boolean(), (survivor, waits) => {
        const marked = w.but(w.readyHost, { bootstrapMarker: w.marker })
        const ready = w.but(w.runningHost, { bootstrapMarker: w.marker })
        const hosts = w.members.map((member, index) =>
          index === survivor ? (waits ? w.waitingHost : ready)(member) : marked(member),
        )
        expect(1).toBeLessThan(quorumOf(hosts.length))
        expect(planKind(planOf(w.observedState(hosts)))).toBe(waits ? 'bootstrap' : 'blocked')
      }),
    )
  })
})

describe('idempotence: a converged cluster has an empty plan', () => {
  it('regardless of small clock skew, temporary space, restart counts and PIDs', async () => {
    const trivia = fc.record({
      clockSkewMs: fc.integer({ min: -4000, max: 4000 }),
      tempDir: fc.record({ availableBytes: fc.nat(), writable: fc.boolean() }),
      restarts: fc.nat(),
      pid: fc.integer({ min: 2 }),
    })
    await fc.assert(
      fc.property(fc.array(trivia, { minLength: 3, maxLength: 3 }), (changes) => {
        const hosts = w.members.map((member, index): HostObserved => {
          const host = w.runningHost(member)
          const { clockSkewMs, tempDir, restarts, pid } = changes[index]!
          return {
            ...host,
            clockSkewMs,
            tempDir: { ...host.tempDir, ...tempDir },
            service: { ...host.service, restarts, mainPid: pid },
            process: { ...host.process!, pid },
          }
        })
        expect(planOf(w.observedState(hosts, { cluster: w.cluster }))).toMatchObject({
          kind: 'ready',
          stages: [],
        })
      }),
    )
  })
})

describe('drift on one host of a converged cluster', () => {
  const mutations: readonly [name: string, mutate: (host: HostObserved) => HostObserved][] = [
    ['missing data', (host) => ({ ...host, hasMemberData: false })],
    ['a wiped host', (host) => w.bareHost(w.members.find(({ name }) => name === host.member)!)],
    ['another marker', (host) => ({ ...host, bootstrapMarker: w.otherMarker })],
    [
      'version',
      (host) => ({ ...host, binaries: { ...host.binaries, etcd: { sha256: 'aa', version: '3.6.0' } } }),
    ],
    [
      'binary',
      (host) => ({ ...host, binaries: { ...host.binaries, etcd: { sha256: 'a1', version: '3.6.14' } } }),
    ],
    ['argv', (host) => ({ ...host, process: { ...host.process!, argv: host.process!.argv.slice(0, -1) } })],
    ['key', (host) => ({ ...host, ...w.key({ mode: '644' })(host) })],
    ['CA', (host) => ({ ...host, ...w.files({ ca: undefined })(host) })],
    ['certificate', (host) => ({ ...host, ...w.files({ certificate: undefined })(host) })],
    ['service', (host) => ({ ...host, service: { ...host.service, activeState: 'failed' } })],
    ['unit', (host) => ({ ...host, service: { ...host.service, unit: undefined } })],
    ['data directory', (host) => ({ ...host, dataDir: { ...host.dataDir, mode: '777' } })],
  ]
  it('is reported for that member, and the plan changes no other member', async () => {
    await fc.assert(
      fc.property(fc.constantFrom(...mutations), fc.integer({ min: 0, max: 2 }), ([, mutate], index) => {
        const hosts = w.convergedState.hosts.map((host, at) => (at === index ? mutate(host) : host))
        const plan = planOf({ ...w.convergedState, hosts })
        expect(['blocked', 'change']).toContain(planKind(plan))
        const touched = actsOf(plan).map(({ member }) => member)
        const named = [...findingsOf(plan).map(({ member }) => member), ...touched]
        expect(named).toContain(w.names[index])
        const wrong = actsOf(plan).filter(({ member }) => member !== w.names[index])
        // The snapshot covers the whole cluster, whichever member takes it.
        expect(wrong.filter(({ kind }) => kind !== 'snapshot')).toEqual([])
      }),
    )
  })

  it('in a flag of the unit is reported with the name of the flag', async () => {
    const flags = (w.runningHost(w.members[0]!).process?.argv ?? [])
      .slice(1)
      .map((word) => word.split('=')[0]!)
      // These only apply to the bootstrap.
      .filter((flag) => !flag.startsWith('--initial-'))
    await fc.assert(
      fc.property(fc.constantFrom(...flags), (flag) => {
        const change = (host: HostObserved): HostObserved => {
          const unit = host.service.unit!
          const text = unit.text.replace(new RegExp(`${flag}=`), `${flag}=changed`)
          return { ...host, service: { ...host.service, unit: { ...unit, text } } }
        }
        const hosts = w.convergedState.hosts.map((host, at) => (at === 0 ? change(host) : host))
        const acts = actsOf(planOf({ ...w.convergedState, hosts }))
        expect(acts.find(({ kind }) => kind === 'roll')?.reason).toContain(`${flag}: changed`)
      }),
    )
  })
})
