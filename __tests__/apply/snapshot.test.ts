import { describe, expect, it } from 'vitest'
import { judgeSnapshotRevision, restoreDifference } from '../../src/apply/snapshot.js'

const member = { hash: '7', compactRevision: '30', revision: '50' }

describe('a scratch member beside the one whose snapshot it holds', () => {
  it.each([
    ['is the same at one revision, wherever both are by now', { ...member, revision: '42' }, '42', undefined],
    ['is the same where both are at their newest', member, '0', undefined],
    ['holds something else', { ...member, hash: '8' }, '42', /keys hash to 8, and those of its member to 7/],
    [
      'was compacted elsewhere',
      { ...member, compactRevision: '29' },
      '42',
      /compacted to revision 30.*to 29/,
    ],
    [
      'cannot be told apart from one that lacks writes',
      { ...member, revision: '49' },
      '0',
      /ends at revision 49/,
    ],
  ])('%s', (_, scratch, at, words) => {
    const found = restoreDifference(member, scratch, at)
    if (words === undefined) expect(found).toBeUndefined()
    else expect(found).toMatch(words)
  })
})

it.each([
  ['all that its member had, and no more', '50', '50', '50', '1', 'right'],
  ['what was written while it was saved', '55', '50', '60', '1', 'right'],
  ['nothing, as its member does', '0', '1', '1', '0', 'right'],
  ['no longer its newest change, or is older', '48', '50', '50', '50', 'unsure'],
  ['less than its member had before', '49', '50', '50', '49', /ends at revision 49, .* was already at 50/],
  ['more than its member has now', '61', '50', '60', '1', /has revision 61, .* is only at 60/],
  ['less, by number and not by text', '9', '10', '10', '1', /ends at revision 9/],
])('a snapshot holds %s', async (_, revision, before, after, compacted, expected) => {
  const age = await judgeSnapshotRevision(revision, {
    before,
    after,
    compacted: () => Promise.resolve(compacted),
  })
  expect(age).toEqual(typeof expected === 'string' ? expected : { wrong: expect.stringMatching(expected) })
})
