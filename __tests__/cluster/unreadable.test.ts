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
])('decides whether "%s" means a damaged database', (said, isDamaged) => {
  expect(isDamagedSnapshotError(said)).toBe(isDamaged)
})

it('removes the database record that etcd quotes in an error', () => {
  expect(withoutQuotedRecord(OF_STATUS)).toBe('cannot unmarshal value')
})
