import { describe, expect, it } from 'vitest'
import { checkSnapshotRevision, restoreDifference } from '../../src/apply/snapshot.js'

const member = { hash: '7', compactRevision: '30', revision: '50' }

describe('comparing a test restore of a snapshot with its source member', () => {
  it.each([
    [
      'finds no difference if the hashes match at a fixed revision',
      { ...member, revision: '42' },
      '42',
      undefined,
    ],
    ['finds no difference if both are at the same latest revision', member, '0', undefined],
    [
      'reports different hashes',
      { ...member, hash: '8' },
      '42',
      /keys hash to 8, and those of its member to 7/,
    ],
    [
      'reports different compact revisions',
      { ...member, compactRevision: '29' },
      '42',
      /compacted to revision 30.*to 29/,
    ],
    [
      'reports a restore that ends at an earlier revision',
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
  ['accepts the exact revision of the member', '50', '50', '50', '1', 'right'],
  ['accepts writes made while the snapshot was saved', '55', '50', '60', '1', 'right'],
  ['accepts an empty snapshot of an empty member', '0', '1', '1', '0', 'right'],
  ['is unsure if compaction may have removed the newest change', '48', '50', '50', '50', 'unsure'],
  [
    'rejects a revision below that of the member before the save',
    '49',
    '50',
    '50',
    '49',
    /ends at revision 49, .* was already at 50/,
  ],
  [
    'rejects a revision above the current one of the member',
    '61',
    '50',
    '60',
    '1',
    /has revision 61, .* is only at 60/,
  ],
  ['compares revisions as numbers, not as text', '9', '10', '10', '1', /ends at revision 9/],
])('the snapshot revision check %s', async (_, revision, before, after, compacted, expected) => {
  const freshness = await checkSnapshotRevision(revision, {
    before,
    after,
    compacted: () => Promise.resolve(compacted),
  })
  expect(freshness).toEqual(
    typeof expected === 'string' ? expected : { wrong: expect.stringMatching(expected) },
  )
})
