import { expect, it } from 'vitest'
import type { PhaseSpan, RolloutPhase } from '../../src/cluster/roll/phase.js'
import { type EndedTurn, turnLine } from '../../src/report/turn.js'

const PASSED = { verdict: { ok: true, condition: '', reason: '' } }
const REFUSED = { verdict: { ok: false, condition: 'answers', reason: 'it does not answer' } }
type Phase = RolloutPhase | readonly [RolloutPhase, Partial<PhaseSpan>]

/** Returns the log line for a member's change that starts at noon and takes one second per phase. */
const lineOf = (phases: readonly Phase[], more: Partial<EndedTurn> = {}): string | undefined =>
  turnLine({
    member: 'm1',
    clockZero: Date.parse('2027-01-01T12:00:00Z'),
    spans: phases.map((given, index) => {
      const [phase, facts] = typeof given === 'string' ? [given, {}] : given
      return { member: 'm1', phase, from: index * 1000, to: (index + 1) * 1000, ok: true, ...facts }
    }),
    ...more,
  })

const MIB = 1 << 20
const CASES: readonly (readonly [string, readonly Phase[], Partial<EndedTurn>, string | undefined])[] = [
  [
    'a restart',
    ['gate', 'restart', 'join', 'soak', 'confirm'],
    { gapMs: 321.4 },
    'stopped at 12:00:01 UTC, healthy again at 12:00:03 UTC (after 2.0 s); longest write gap 321 ms',
  ],
  [
    'a repair',
    ['restart', 'join', 'soak'],
    { wasDown: true },
    'was down, restarted at 12:00:00 UTC, healthy again at 12:00:02 UTC (after 2.0 s)',
  ],
  [
    'a restart that is rolled back',
    ['restart', ['join', REFUSED], ['revert', PASSED]],
    {},
    'stopped at 12:00:00 UTC, not seen healthy, rolled back at 12:00:02 UTC, seen healthy at 12:00:03 UTC',
  ],
  [
    'a rollback that does not help',
    ['restart', 'join', ['soak', REFUSED], ['revert', { ...REFUSED, ok: false }]],
    {},
    'stopped at 12:00:00 UTC, healthy again at 12:00:02 UTC (after 2.0 s), but not for long, rolled back at 12:00:03 UTC, not healthy after that',
  ],
  [
    'a host that does not answer',
    ['restart', ['revert', { ok: false }]],
    {},
    'asked to restart at 12:00:00 UTC, not seen healthy, rollback attempted at 12:00:01 UTC',
  ],
  [
    'a lost confirmation',
    ['restart', 'join', 'soak', ['confirm', { ok: false }]],
    {},
    'stopped at 12:00:00 UTC, healthy again at 12:00:02 UTC (after 2.0 s), not confirmed',
  ],
  [
    'a renewal',
    ['swap', 'prove', 'soak', 'confirm'],
    { isRenewal: true },
    'new certificate in place at 12:00:01 UTC, accepted and confirmed at 12:00:04 UTC',
  ],
  [
    'a rejected certificate',
    ['swap', 'prove', ['revert', PASSED]],
    { isRenewal: true },
    'new certificate in place at 12:00:01 UTC, rolled back at 12:00:02 UTC, seen healthy at 12:00:03 UTC',
  ],
  [
    'a defragmentation',
    ['defragment', 'join', 'soak'],
    { sizes: { member: 'm1', before: 9 * MIB, after: MIB } },
    'began to defragment at 12:00:00 UTC, healthy again at 12:00:02 UTC (after 2.0 s), its database went from 9.0 MiB to 1.0 MiB',
  ],
  [
    'a new member',
    ['add', 'start', 'catch up', 'promote', 'join', 'soak'],
    {},
    'joined as a learner at 12:00:01 UTC, became a voter at 12:00:04 UTC (after 4.0 s)',
  ],
  [
    'a learner that is not promoted',
    ['add', ['catch up', { ok: false }]],
    {},
    'joined as a learner at 12:00:01 UTC, no vote yet',
  ],
  [
    'a removal',
    ['remove', 'gate after'],
    { leavingId: 'c0ffee' },
    'removed from the member list at 12:00:01 UTC (ID c0ffee)',
  ],
  [
    'a move',
    ['move', 'gate after'],
    {},
    'began to move at 12:00:00 UTC, served again at 12:00:01 UTC (after 1.0 s)',
  ],
  ['a failed removal', [['remove', { ok: false }]], {}, undefined],
  ['a member that was not touched', ['before-member', ['gate', { ok: false }]], { gapMs: 30 }, undefined],
]

it.each(CASES)(
  "the log line for one member's step of a rolling change describes %s",
  (_, phases, more, said) => {
    expect(lineOf(phases, more)).toBe(said && `m1: ${said}`)
  },
)
