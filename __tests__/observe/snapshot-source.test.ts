import { describe, expect, it } from 'vitest'
import type { HashKvEntry, StatusEntry } from '../../src/cluster/status/answers.js'
import { compareSnapshotSource, type MemberQueries } from '../../src/observe/snapshot-source.js'

/** A member's HashKV results in order, of which the last one repeats. A string is an error. */
interface ReportSummary {
  readonly says: readonly (number | string | Partial<HashKvEntry>)[]
  readonly version?: string
  readonly isDown?: true
}
const has = (...says: ReportSummary['says']): ReportSummary => ({ says })
const DOWN: ReportSummary = { says: [], isDown: true }

/**
 * Compares `a` with the other members, with `b` as the leader. Returns the result, and who hashed at which
 * revision.
 */
const compare = async (...told: readonly ReportSummary[]) => {
  const asked: string[] = []
  const [source, ...others] = told.map(({ says, version = '3.6.15', isDown }, index): MemberQueries => {
    const name = 'abcde'[index]!
    const status = { clusterId: '1', memberId: name, leader: 'b', version, isLearner: false } as StatusEntry
    let turn = 0
    return {
      name,
      status: () => Promise.resolve(isDown ? { ok: false, reason: 'refused' } : { ok: true, value: status }),
      hash: (revision) => {
        asked.push(`${name}${revision}`)
        const said = says[Math.min(turn++, says.length - 1)]!
        if (typeof said === 'string') return Promise.resolve({ ok: false, reason: said })
        const more = typeof said === 'number' ? { hash: String(said) } : said
        const value = { hash: '1', revision: '9', compactRevision: '5', ...more } as HashKvEntry
        return Promise.resolve({ ok: true, value })
      },
    }
  })
  const result = await compareSnapshotSource(source!, others, { voters: told.length, pauseMs: 0 })
  const groups = result.kind === 'differ' ? result.divergence.sides : result.kind === 'same' ? [result] : []
  return [`${result.kind} ${groups.map(({ members }) => members.join('')).join(' ')}`.trim(), asked.join(' ')]
}

const IDLE = has({ compactRevision: '9' })

describe("comparing a snapshot's source member with the others", () => {
  it.each<readonly [string, readonly ReportSummary[], string, string]>([
    ['queries one follower and spares the leader', [has(1), has(1), has(1)], 'same ac', 'a0 c9'],
    ['queries the leader if no follower responds', [has(1), has(1), DOWN], 'same ab', 'a0 b9'],
    ['lets a third member outvote the source', [has(2), has(1), has(1)], 'differ a cb', 'a0 c9 b9 a0 c9 b9'],
    ['lets a third member confirm the source', [has(1), has(1), has(2)], 'differ ab c', 'a0 c9 b9 a0 c9 b9'],
    ['finds no majority without a third member', [has(1), DOWN, has(2)], 'differ a c', 'a0 c9 a0 c9'],
    [
      'queries members until three of five agree',
      [has(2), has(1), has(1), has(1), has(1)],
      'differ a cde',
      'a0 c9 d9 e9 a0 c9 d9 e9',
    ],
    ['tolerates a single mismatch', [has(2, 1), has(1), has(1)], 'same ac', 'a0 c9 b9 a0 c9'],
    ['waits for a member that lags', [has(1), DOWN, has('a future revision', 1)], 'same ac', 'a0 c9 c9'],
    ['waits for a compaction', [has({ compactRevision: '3' }, 1), DOWN, has(1)], 'same ac', 'a0 c9 a0 c9'],
    ['avoids the cached hash of an idle member', [IDLE, IDLE, IDLE], 'same ac', 'a0 c0'],
    [
      'accepts an equal hash from another release',
      [has(1), { ...has(1), version: '3.5.33' }],
      'same ab',
      'a0 b9',
    ],
    [
      'is inconclusive about a different hash from another release',
      [has(1), { ...has(2), version: '3.5.33' }],
      'unknown',
      'a0 b9',
    ],
    ['is inconclusive if the other members are down', [has(1), DOWN, DOWN], 'unknown', 'a0'],
    ['does not hash a single-member cluster', [has(1)], 'unknown', ''],
  ])('%s', async (_, told, result, asked) => {
    expect(await compare(...told)).toEqual([result, asked])
  })
})
