import { expect, it } from 'vitest'
import { isDamagedSnapshotError, withoutQuotedRecord } from '../../src/cluster/data/snapshots.js'

const OF_STATUS =
  'cannot unmarshal value, key: "\\x00" value: "/db/password hunter2" err: proto: illegal tag 0'

it.each([
  ['failed to unmarshal mvccpb.KeyValue', true],
  [OF_STATUS, true],
  ['invalid database', true],
  ['no space left on device', false],
  ['snapshot missing hash but --skip-hash-check=false', false],
])('the error "%s" is classified correctly as a damaged snapshot or not', (said, isDamaged) => {
  expect(isDamagedSnapshotError(said)).toBe(isDamaged)
})

it('a database record that etcd quotes in an error is removed from the message', () => {
  expect(withoutQuotedRecord(OF_STATUS)).toBe('cannot unmarshal value')
})
