import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { HostObserved } from '../../../src/cluster/observed-host.js'
import type { Observed } from '../../../src/cluster/observed.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import { planKind } from '../../../src/plan/plan-kind.js'
import { IS_LONG_RUN } from '../../long.js'
import { actsOf, blockedOf, findingsOf, readyOf } from '../acts.js'
import { expectWording, finding } from '../findings.js'
import { type Change, changed, cluster, runs, statuses, unit } from '../change/fixtures.js'
import * as w from '../fixtures.js'

const MIB = 1024 * 1024
const planOf = (observed: Observed, mode: 'plan' | 'do' = 'do') =>
  makePlan({ ...w.desired, mode }, observed, { now: w.now })

const restart: Change = unit('Restart=always', 'Restart=no')
const renewal: Change = w.files({ certificate: undefined })
const correction: Change = w.key({ mode: '640' })
const full: Change = ({ dataDir }) => ({ dataDir: { ...dataDir, availableBytes: MIB } })
const off: Change = () => ({ clockSkewMs: -7_200_000 })
const both =
  (...changes: readonly Change[]): Change =>
  (host) =>
    changes.reduce<HostObserved>((seen, change) => ({ ...seen, ...change(seen) }), host)

const sized = (dbSize: number) => statuses().map((status) => ({ ...status, dbSize }))
const alarmed = { ...cluster, alarms: [{ memberId: cluster.members[2]!.id, alarm: 'NOSPACE' }] }
const refusedWith = (said: string) => [{ members: w.names, user: 'etcd', reason: `etcdserver: ${said}` }]
const refused = refusedWith('permission denied')

describe('a change to a running cluster', () => {
  it.each([
    [
      'a wrong clock on a member that must restart',
      changed({ 1: both(runs('3.6.13'), off) }),
      finding('clock-skew', w.names[1]!),
    ],
    [
      'a wrong clock on a member whose certificate is renewed',
      changed({ 1: both(renewal, off) }),
      finding('clock-skew', w.names[1]!),
    ],
    [
      'an alarm before a restart',
      changed({ 0: restart }, { cluster: alarmed }),
      finding('alarm', w.names[2]!, 'NOSPACE'),
    ],
    [
      'denied permission before a restart',
      changed({ 0: restart }, { deniedAccess: refused }),
      finding('authentication', w.names.join(', '), 'the user etcd'),
    ],
    [
      'a database near the requested quota',
      changed({ 0: restart }, { cluster: { ...cluster, statuses: sized(7_000_000_000) } }),
      finding('near-quota', w.names[1]!, '6.5 GiB', '80 %', '8 GiB'),
    ],
    [
      'a member that denies all status requests',
      changed(
        { 0: restart },
        { silentMembers: [{ member: w.names[0]!, reason: 'etcdserver: permission denied' }] },
      ),
      finding('authentication', w.names[0]!),
    ],
  ])('is blocked by %s', (_, observed, expected) => {
    const plan = planOf(observed)
    expect(plan).toMatchObject({
      kind: 'blocked',
      summary: 'the hosts are not ready for this change',
    })
    expect(findingsOf(plan)).toContainEqual(expected)
  })

  it.each([
    ['user name is empty', {}, 'set etcd-user and etcd-password'],
    ['user name is empty', { 1: renewal }, 'set etcd-user and etcd-password'],
    ['user name not found', {}, 'etcdctl user add etcd'],
    ['authentication failed, invalid user ID or password', { 0: restart }, 'etcd-password its password'],
  ])('is blocked, whatever the change, if etcd answers "%s"', (said, changes, next) => {
    const plan = planOf(changed(changes, { deniedAccess: refusedWith(said) }), 'plan')
    expect(plan.summary).toContain('cannot be checked')
    expect(findingsOf(plan)).toMatchObject([{ kind: 'authentication', next: expect.stringContaining(next) }])
  })

  it('has the expected wording for cluster-wide refusals', () =>
    expectWording(
      'agreement',
      [
        { cluster: alarmed },
        { deniedAccess: refused },
        { cluster: { ...cluster, statuses: sized(7_000_000_000) } },
      ].flatMap((more) => findingsOf(planOf(changed({ 0: restart }, more)))),
    ))
  it.each([
    [
      'a full disk, when only a certificate is renewed',
      changed({ 1: both(renewal, full) }),
      'change',
      /would block a restart/,
    ],
    [
      'a full disk, when only file modes are corrected',
      changed({ 1: both(correction, full) }),
      'change',
      /would block a restart/,
    ],
    [
      'a wrong clock, when only file modes are corrected',
      changed({ 1: both(correction, off) }),
      'change',
      /its clock is/,
    ],
    [
      'a full disk on a host that is not restarted',
      changed({ 0: restart, 1: full }),
      'change',
      /would block a restart/,
    ],
    ['a wrong clock, when there is nothing to change', changed({ 1: off }), 'none', /its clock is/],
    [
      'an alarm, when only a certificate is renewed',
      changed({ 1: renewal }, { cluster: alarmed }),
      'change',
      /no member can be restarted until .* NOSPACE/,
    ],
    [
      'a missing etcd user, when only a certificate is renewed',
      changed({ 1: renewal }, { deniedAccess: refusedWith('user name not found') }),
      'change',
      /no member can be restarted until .*role root/,
    ],
    [
      'denied permission, when there is nothing to change',
      changed({}, { deniedAccess: refused }),
      'none',
      /no member can be restarted until/,
    ],
  ] as const)('continues with a note despite %s', (_, observed, kind, note) => {
    const plan = planOf(observed)
    expect(planKind(plan)).toBe(kind)
    expect(readyOf(plan).notes).toContainEqual(expect.stringMatching(note))
  })

  it('restarts no member whose disk is full', () => {
    const observed = changed({ 1: both(restart, full) })
    expect(findingsOf(planOf(observed))).toEqual([
      finding('no-space', w.names[1]!, '/var/lib/etcd', '192 MiB'),
    ])
  })

  it('does not report members as down if they only deny permission', () => {
    const silent = w.names.map((member) => ({ member, reason: 'etcdserver: permission denied' }))
    const { findings } = blockedOf(
      planOf(changed({ 0: restart }, { cluster: undefined, silentMembers: silent })),
    )
    expect(new Set(findings.map(({ kind }) => kind))).toEqual(new Set(['authentication']))
  })
})

describe('plan and deploy', () => {
  it('produce the same plan for random host problems', async () => {
    const faults = fc.constantFrom<Change>(
      ...[restart, renewal, correction, full, off],
      ...[() => ({ userExists: false }), () => ({ init: 'init' }), () => ({ hasMemberData: false })],
      ({ binDir }) => ({ binDir: { ...binDir, writable: false } }),
      () => ({}),
    )
    const host = fc.uniqueArray(faults, { maxLength: 3 }).map((list) => both(...list))
    const more = fc.constantFrom<Partial<Observed>>(
      {},
      { cluster: alarmed },
      { deniedAccess: refused },
      { cluster: undefined },
    )
    let blocked = 0
    await fc.assert(
      fc.property(fc.tuple(host, host, host), more, ([a, b, c], world) => {
        const observed = changed({ 0: a, 1: b, 2: c }, world)
        const deploy = planOf(observed)
        if (deploy.kind === 'blocked') blocked++
        expect(planOf(observed, 'plan')).toEqual(deploy)
        // No plan restarts a member with a full disk or a wrong clock.
        for (const step of actsOf(deploy)) {
          if (step.kind !== 'roll') continue
          const of = observed.hosts.find(({ member }) => member === step.member)!
          expect(of.dataDir.availableBytes).toBeGreaterThan(192 * MIB)
          expect(Math.abs(of.clockSkewMs)).toBeLessThan(5000)
          expect(world).toEqual({})
        }
      }),
      { numRuns: IS_LONG_RUN ? 100 : 30 },
    )
    expect(blocked).toBeGreaterThan(3)
  })
})
