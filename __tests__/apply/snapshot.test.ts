import { expect, it } from 'vitest'
import { checkSnapshotRevision } from '../../src/apply/snapshot.js'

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
    isCompacted: () => Promise.resolve(Number(compacted) >= Number(before)),
  })
  expect(freshness).toEqual(
    typeof expected === 'string' ? expected : { wrong: expect.stringMatching(expected) },
  )
})
