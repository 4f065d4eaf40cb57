import { describe, expect, it } from 'vitest'
import type { Desired } from '../../../src/cluster/desired.js'
import { planLines } from '../../../src/report/lines.js'
import { findingsOf, readyOf, stagesOf } from '../acts.js'
import { type Change, changed, cluster, runs, service, statuses } from '../change/fixtures.js'
import { digestFor } from '../digest.fixture.js'
import { mentioning } from '../findings.js'
import { withoutCa } from '../steps/housekeeping.fixture.js'
import {
  one,
  two,
  three,
  HOUR_MS,
  RESTART,
  NEEDED,
  ALWAYS,
  PATCHING,
  STARTING,
  type Boots,
  planFor,
  turnsOf,
  NEEDS,
  CANNOT_TELL,
  noted,
  EVENTS,
} from './restart.fixture.js'

describe('the plan of a restart or reboot', () => {
  it.each<[string, Desired, Boots, readonly string[]]>([
    ['restart selects all members, the leader last', RESTART, {}, [two, three, one]],
    ['reboot-when: always selects all hosts', ALWAYS, {}, [two, three, one]],
    [
      'reboot-when: needed selects the hosts that need a reboot',
      NEEDED,
      { 0: NEEDS, 2: NEEDS },
      [three, one],
    ],
    ['reboot-when: needed skips a host whose need is unknown', NEEDED, { 1: CANNOT_TELL }, []],
    [
      'reboot-when: needed selects all hosts if before-member may install updates',
      PATCHING,
      {},
      [two, three, one],
    ],
    ['restart skips a member that an unfinished run has restarted', RESTART, { 1: noted() }, [three, one]],
    [
      'reboot-when: always skips hosts that an unfinished run has rebooted',
      ALWAYS,
      { 1: noted(), 0: noted() },
      [three],
    ],
    [
      'reboot-when: needed with a hook skips a host that an unfinished run has rebooted',
      PATCHING,
      { 1: noted() },
      [three, one],
    ],
    [
      'reboot-when: needed selects a rebooted host that needs another reboot',
      NEEDED,
      { 1: { ...noted(), ...NEEDS } },
      [two],
    ],
    [
      'a host whose reboot was interrupted goes first',
      ALWAYS,
      { 2: noted({ hadEffect: false, isOpen: true }) },
      [three, two, one],
    ],
    [
      'a progress marker from 23 hours ago is ignored',
      ALWAYS,
      { 1: noted({ ageMs: 23 * HOUR_MS }) },
      [two, three, one],
    ],
    [
      'a progress marker from the future is ignored',
      ALWAYS,
      { 1: noted({ ageMs: -HOUR_MS }) },
      [two, three, one],
    ],
  ])('%s', (_, desired, boots, turns) => expect(turnsOf(planFor(desired, boots))).toEqual(turns))

  it('idempotence: is empty if no host needs a reboot, despite an old progress marker file', () =>
    expect(stagesOf(planFor(NEEDED, { 0: noted({ ageMs: 720 * HOUR_MS, isOpen: true }) }))).toEqual([]))

  it("unfinished work first: finishes the last member's interrupted step, even if no other member is left", () => {
    const plan = planFor(ALWAYS, { 0: noted({ isOpen: true }), 1: noted(), 2: noted() })
    expect(stagesOf(plan).map(({ kind, items }) => [kind, items.length])).toEqual([
      ['finish-turns', 1],
      ['verify', 3],
      ['forget-turns', 3],
    ])
  })

  it('verified success: warns about a host whose need for a reboot is unknown', () =>
    expect(readyOf(planFor(NEEDED, { 1: CANNOT_TELL }))).toMatchObject({
      summary: mentioning('nothing to change', two, 'cannot tell'),
      warnings: [mentioning(two, 'no kernel in /boot', 'reboot-when')],
    }))

  it('has a digest that depends on the hosts and the operation, but not on the leader', () => {
    const digest = (desired: Desired, boots: Boots, leader = 0) =>
      digestFor(
        planFor(desired, boots, changed({}, { cluster: { ...cluster, statuses: statuses(leader) } })),
        desired,
      )
    expect(digest(NEEDED, { 1: NEEDS }, 1)).toBe(digest(NEEDED, { 1: NEEDS }))
    const all = [
      digest(NEEDED, { 1: NEEDS }),
      digest(NEEDED, { 2: NEEDS }),
      digest(RESTART, {}),
      digest(ALWAYS, {}),
    ]
    expect(new Set(all).size).toBe(all.length)
  })

  it('has the digest of 1.3.0 if it finishes an interrupted member', () => {
    const plan = planFor(ALWAYS, { 0: noted({ isOpen: true }) })
    expect(digestFor(plan, withoutCa(ALWAYS)).slice(0, 40)).toBe('c5837ce6c4e0836a1535fce6585d20ed0942597c')
  })
})

it('the plan of a reboot lists the other services that stop', () => {
  const services = [
    { unit: 'api.service', start: 'manual' },
    { unit: 'cron.service', start: 'boot' },
    { unit: 'patroni.service', start: 'manual' },
    { unit: 'run-r1.service', start: 'transient' },
  ] as const
  const host: Change = (seen) => ({
    ...service({ dependents: ['api.service'] })(seen),
    binaries: runs('3.6.15')(seen).binaries!,
    otherRunningEtcds: [EVENTS],
  })
  const plan = readyOf(planFor(STARTING, { 1: { ...NEEDS, services }, 2: noted() }, changed({ 1: host })))
  expect([...planLines(plan), ...plan.warnings!].join('\n')).toMatchInlineSnapshot(`
    "reboot 1 of 3 hosts of cluster cdf818194e3a8c32, one at a time
      Reboots: etcd-10.0.0.2
      Quorum: 3 voters, 1 down at a time, quorum 2 held; each host has 15 min to come back (reboot-timeout)
      clients will notice: each restart closes the connections to that member
      clients will notice: etcd drops writes during a leadership transfer: they fail, or hang until they time out (7 s by default), so clients must retry
      clients will notice: etcd-10.0.0.2: these services stop with the host, and must run again before the next one: cron.service
      ~ reboot etcd-10.0.0.2: it has a new kernel
      housekeeping: check all 3 members; delete the progress marker on etcd-10.0.0.2, etcd-10.0.0.3
      note: etcd-10.0.0.1: needs no reboot: nothing asks for it
      note: etcd-10.0.0.3: had its reboot 1 h ago, in a run that did not finish
      note: etcd-10.0.0.2: runs etcd 3.6.14, and will start as 3.6.15
    etcd-10.0.0.2: these services do not start at boot, so the run stops unless after-member starts them: patroni.service
    etcd-10.0.0.2: these services end with the reboot, and nothing starts them again: run-r1.service
    etcd-10.0.0.2: another etcd stops with the host, without a check of its cluster or a leadership transfer: etcd-events.service"
  `)
})

describe('service continuity: another service on an etcd host', () => {
  const unit = 'patroni.service'
  const byHand = { 1: { ...NEEDS, services: [{ unit, start: 'manual' }] } } as const
  const left = (state: string, ageMs = HOUR_MS) => ({
    1: { ...noted({ isOpen: true, ageMs }), stillDown: [{ unit, state }] },
    2: NEEDS,
  })

  it('that nothing would start again blocks the reboot, with advice', () =>
    expect(findingsOf(planFor(NEEDED, byHand))).toMatchObject([
      { kind: 'service-not-enabled', next: mentioning('enable', 'stop', 'after-member') },
    ]))

  it('does not block the reboot if a hook or the run may start it, or its host is not rebooted', () => {
    expect(turnsOf(planFor(STARTING, byHand))).toEqual([two])
    expect(turnsOf(planFor(PATCHING, byHand))).toEqual([two, three, one])
    expect(turnsOf(planFor(NEEDED, byHand, changed({ 1: service({ dependents: [unit] }) })))).toEqual([two])
    expect(turnsOf(planFor(NEEDED, { 1: { services: byHand[1].services }, 2: NEEDS }))).toEqual([three])
  })

  it.each<[string, Desired, Boots]>([
    ['an hour ago', NEEDED, left('inactive')],
    ['a month ago, even with after-member', STARTING, left('failed', 720 * HOUR_MS)],
    ['with no host left to reboot', NEEDED, { 1: left('failed')[1] }],
  ])('that stayed down after a reboot blocks further reboots: %s', (_, desired, boots) =>
    expect(findingsOf(planFor(desired, boots))).toMatchObject([
      { kind: 'service-down', next: mentioning('start', '/var/lib/etcd-deploy/etcd/reboot-without') },
    ]),
  )

  it('that may still come back is waited for before any other host', () => {
    for (const plan of [
      planFor(STARTING, left('inactive')),
      planFor(NEEDED, left('activating')),
      planFor(NEEDED, left('inactive'), changed({ 1: service({ notedDependents: [unit] }) })),
    ])
      expect(
        stagesOf(plan)
          .map(({ kind }) => kind)
          .slice(0, 2),
      ).toEqual(['finish-turns', 'reboot'])
  })
})
