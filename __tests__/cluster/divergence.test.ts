import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import {
  type DataSample,
  describeDivergence,
  findDivergence,
  suggestsDivergence,
  highestRevision,
  lowestRevision,
  type Round,
} from '../../src/cluster/status/divergence.js'

interface MemberStatus {
  readonly revision: number
  readonly applied: number
  /** The commit index, if it differs from the applied index. */
  readonly committed?: number
  readonly term?: number
}
const sample = (
  name: string,
  { revision, applied, committed, term = 5 }: MemberStatus,
  leader = 'a',
): DataSample => ({
  name,
  status: {
    memberId: name,
    leader,
    revision: String(revision),
    raftTerm: String(term),
    raftIndex: String(committed ?? applied),
    raftAppliedIndex: String(applied),
  },
})
/** Returns one round of samples in query order. `a` is the leader. */
const round = (b: MemberStatus, c: MemberStatus, a: MemberStatus): Round => [
  sample('b', b),
  sample('c', c),
  sample('a', a),
]
const at = (revision: number, applied: number): MemberStatus => ({ revision, applied })

const SAME = round(at(61, 76), at(61, 76), at(61, 76))
const OTHER = round(at(66, 76), at(66, 76), at(61, 76))

describe('detecting divergence from member statuses', () => {
  it.each<[string, Round[], string | undefined]>([
    ['reports nothing for members that agree', [SAME, SAME], undefined],
    [
      'reports a member at an older revision with the same applied index',
      [OTHER, OTHER],
      'b and c are at revision 66 after 76 entries of the log, a is at revision 61 after 76 entries of the log',
    ],
    [
      'reports a member with more entries but an older revision during writes',
      [round(at(66, 76), at(67, 77), at(62, 77)), round(at(68, 78), at(69, 79), at(64, 79))],
      'b and c are at revision 68 after 78 entries of the log, a is at revision 64 after 79 entries of the log',
    ],
    [
      'reports three members that all differ',
      [round(at(40, 76), at(50, 76), at(61, 76)), round(at(40, 76), at(50, 76), at(61, 76))],
      'b is at revision 40 after 76 entries of the log, c is at revision 50 after 76 entries of the log, a is at revision 61 after 76 entries of the log',
    ],
    [
      'reports a member with entries that the leader does not have',
      [round(at(61, 72), at(21, 27), at(21, 27)), round(at(61, 72), at(21, 27), at(21, 27))],
      'b has applied 72 entries of the log, a is the leader and has only 27 of them',
    ],
    [
      'ignores a leader of a new term, which may not know the commit index yet',
      [
        round({ ...at(61, 72), term: 4 }, at(61, 72), { ...at(60, 71), term: 5 }),
        round(at(61, 72), at(61, 72), at(60, 71)),
      ],
      undefined,
    ],
    [
      'ignores a member that is catching up',
      [round(at(10, 20), at(61, 76), at(61, 76)), round(at(30, 40), at(61, 76), at(61, 76))],
      undefined,
    ],
    [
      'ignores a revision that was read before the entry was applied',
      [round(at(61, 77), at(62, 77), at(62, 77)), round(at(62, 77), at(62, 77), at(62, 77))],
      undefined,
    ],
    ['reports nothing after a single round', [OTHER], undefined],
    [
      'reports nothing without a leader',
      [SAME, SAME].map((all) => all.map(({ name, status }) => ({ name, status: { ...status, leader: '' } }))),
      undefined,
    ],
  ])('%s', (_name, rounds, says) => {
    const found = findDivergence(rounds)
    expect(found && describeDivergence(found)).toBe(says)
  })

  it.each([
    ['is not suspected if all members agree', SAME, false],
    ['is suspected if an older revision has as many entries', OTHER, true],
    [
      'is suspected if a revision may have been read too early',
      round(at(61, 77), at(62, 77), at(62, 77)),
      true,
    ],
    ['is not suspected if a member only lags', round(at(10, 20), at(61, 76), at(61, 76)), false],
    ['is suspected if a member is ahead of the leader', round(at(61, 72), at(21, 27), at(21, 27)), true],
  ])('divergence %s', (_name, given, expected) => expect(suggestsDivergence(given)).toBe(expected))

  it('never reports divergence for members that only lag, whenever they are queried', async () => {
    const steps = fc.array(fc.nat({ max: 3 }), { minLength: 6, maxLength: 60 })
    const looks = fc.array(fc.tuple(fc.nat(40), fc.nat(40), fc.nat(40), fc.nat(3), fc.nat(3)), {
      minLength: 2,
      maxLength: 5,
    })
    await fc.assert(
      fc.property(steps, looks, (grown, asked) => {
        // The revision at each applied index. Some entries change no key.
        const revisions = grown.reduce<number[]>((all, by) => [...all, (all.at(-1) ?? 1) + by], [1])
        const revisionAt = (index: number): number => revisions[Math.min(index, revisions.length - 1)] ?? 1
        let [a, b, c] = [0, 0, 0]
        const rounds = asked.map(([moreB, moreC, moreA, gapB, gapC]) => {
          a = Math.min(a + moreA, revisions.length - 1)
          // etcd reads the revision before the index, so more entries may have been applied in between.
          const say = (before: number, applied: number, gap: number): MemberStatus => ({
            revision: revisionAt(Math.max(before, applied - gap)),
            applied,
          })
          const [oldB, oldC] = [b, c]
          b = Math.min(a, b + moreB)
          c = Math.min(a, c + moreC)
          return round(say(oldB, b, gapB), say(oldC, c, gapC), say(a, a, 0))
        })
        expect(findDivergence(rounds)).toBeUndefined()
      }),
      { numRuns: 3_000 },
    )
  })

  it('reports every idle cluster whose members have different revisions at the same applied index', async () => {
    await fc.assert(
      fc.property(fc.tuple(fc.nat(), fc.nat(), fc.nat()), fc.nat(), ([x, y, z], applied) => {
        const quiet = round(at(x, applied), at(y, applied), at(z, applied))
        expect(findDivergence([quiet, quiet]) !== undefined).toBe(new Set([x, y, z]).size > 1)
      }),
    )
  })
})

it('revisions are compared numerically, even beyond the precision of a double', () => {
  const revisions = ['9007199254740993', '10', '9', '9007199254740992']
  expect([highestRevision(revisions), lowestRevision(revisions)]).toEqual(['9007199254740993', '9'])
  expect([highestRevision([]), lowestRevision([])]).toEqual(['0', undefined])
})
