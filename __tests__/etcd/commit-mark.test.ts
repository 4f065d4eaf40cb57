import { describe, expect, it } from 'vitest'
import { appliedIndex, dropsAppliedEntries, missingCommitRecord } from '../../src/etcd/storage/commit-mark.js'
import { recordsInWalTail } from '../../src/etcd/storage/wal.js'
import { pagesIn } from './database-pages.js'
import { GROWN } from './database.fixture.js'
import { RECORDED } from './wal.fixture.js'

describe('the repair of a WAL whose commit record was lost in a crash', () => {
  const ends = recordsInWalTail(RECORDED).map(({ next }) => next)
  const cutAt = (offset: number): Buffer => Buffer.concat([RECORDED.subarray(0, offset), Buffer.alloc(64)])

  it.each([
    [6n, -2],
    [5n, -4],
    [4n, -6],
  ])('rebuilds the exact record that etcd wrote for entry %d', (applied, last) => {
    const offset = ends.at(last)!
    const record = RECORDED.subarray(offset, ends.at(last + 1))
    expect(missingCommitRecord(cutAt(offset), applied)).toEqual({ offset, record })
  })

  it.each([
    ['the WAL has the record', RECORDED, 6n],
    ['the database is behind the WAL', RECORDED, 5n],
    ['the WAL lacks the entry', cutAt(ends.at(-2)!), 7n],
    ['the WAL is empty', Buffer.alloc(64), 6n],
  ])('returns nothing if %s', (_, end, applied) => expect(missingCommitRecord(end, applied)).toBeUndefined())
})

it('the applied index is read from a database file', () => {
  expect(appliedIndex(pagesIn(GROWN))).toBeGreaterThan(4n)
  expect(appliedIndex([])).toBe(0n)
})

it('the etcd releases that drop applied WAL entries are identified', () => {
  const releases = ['3.4.37', '3.5.21', '3.5.22', '3.6.0', '3.6.1', '3.7.0', '']
  expect(releases.filter(dropsAppliedEntries)).toEqual(['3.4.37', '3.5.21', '3.6.0'])
})
