import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { Observed } from '../../src/cluster/observed.js'
import { planRun } from '../../src/plan/make-plan.js'
import { planKind } from '../../src/plan/plan-kind.js'
import { PLAN_KINDS } from '../../src/plan/plan.js'
import { IS_LONG_RUN } from '../long.js'
import { changed, cluster, down, running, service, unit } from '../plan/change/fixtures.js'
import { digestFor } from '../plan/digest.fixture.js'
import * as w from '../plan/fixtures.js'

const [one, two, three] = w.names as [string, string, string]
const marked = w.but(w.runningHost, { bootstrapMarker: w.marker })
const alarms = ['ff', 'aa'].map((memberId) => ({ memberId, alarm: 'NOSPACE' }))

const OBSERVED_STATES: readonly [name: string, world: Observed][] = [
  ['bare hosts', w.freshState],
  ['an unfinished bootstrap', w.observedState(w.hostsOf(w.waitingHost, w.readyHost, w.bareHost))],
  ['an unconfirmed bootstrap', w.observedState(w.hostsOf(marked, marked, w.runningHost), { cluster })],
  [
    'bare hosts that cannot reach each other',
    {
      ...w.freshState,
      links: [one, two, three].flatMap((from) =>
        [one, two, three].map((to) => ({ from, to, outcome: 'failed' as const, reason: `${from} ${to}` })),
      ),
    },
  ],
  ['nothing to do', changed({})],
  [
    'members with stale raft membership',
    changed({
      1: () => ({ raftMembers: { now: { voters: ['a1'], learners: ['b2'] } } }),
      2: () => ({ raftMembers: { now: { voters: ['b2'], learners: [] } } }),
    }),
  ],
  ['an upgrade', running('3.6.11', '3.6.12', '3.6.11')],
  [
    'changes without a restart',
    changed({
      0: service({ unitFileState: 'disabled' }),
      1: service({ unitFileState: 'disabled' }),
      2: w.files({ certificate: undefined }),
    }),
  ],
  [
    'unconfirmed changes',
    changed({
      0: unit('RestartSec=15', 'RestartSec=1'),
      1: () => ({ unconfirmed: true }),
      2: () => ({ unconfirmed: true }),
    }),
  ],
  [
    'members that do not answer',
    changed(
      { 0: down, 1: down },
      { cluster: undefined, silentMembers: [one, two, three].map((member) => ({ member, reason: member })) },
    ),
  ],
  [
    'alarms and unexpected members',
    changed(
      { 0: unit('RestartSec=15', 'RestartSec=1') },
      {
        cluster: {
          ...cluster,
          alarms,
          members: ['a1', 'b2'].map((id) => ({
            ...cluster.members[0]!,
            id,
            name: id,
            peerUrls: [`https://${id}:1`],
          })),
        },
      },
    ),
  ],
]

/** Shuffles every list whose order depends on the order of the hosts' replies. */
const shuffled = (observed: Observed): fc.Arbitrary<Observed> => {
  const any = <T>(rows: readonly T[]) => fc.shuffledSubarray([...rows], { minLength: rows.length })
  const { cluster: seen } = observed
  return fc
    .record({
      hosts: any(observed.hosts),
      links: any(observed.links),
      silent: any(observed.silentMembers ?? []),
      members: any(seen?.members ?? []),
      statuses: any(seen?.statuses ?? []),
      alarms: any(seen?.alarms ?? []),
    })
    .map(({ hosts, links, silent, members, statuses, alarms: raised }) => ({
      ...observed,
      hosts,
      links,
      ...(observed.silentMembers && { silentMembers: silent }),
      cluster: seen && {
        ...seen,
        members,
        ...(seen.statuses && { statuses }),
        ...(seen.alarms && { alarms: raised }),
      },
    }))
}

describe('deterministic plans: the plan and its digest do not depend on the order of replies', () => {
  it.each(OBSERVED_STATES)('for %s', async (_, observed) => {
    const decided = (observed: Observed) => {
      const { plan, target: desired } = planRun(w.desired, observed, { now: w.now })
      return { plan, digest: digestFor(plan, desired) }
    }
    const first = decided(observed)
    await fc.assert(
      fc.property(shuffled(observed), (observed) => {
        expect(decided(observed)).toEqual(first)
      }),
      { numRuns: IS_LONG_RUN ? 30 : 15 },
    )
  })

  it('the cases cover every kind of plan', () => {
    const kinds = OBSERVED_STATES.map(([, observed]) =>
      planKind(planRun(w.desired, observed, { now: w.now }).plan),
    )
    expect(new Set(kinds)).toEqual(new Set(PLAN_KINDS))
  })
})
