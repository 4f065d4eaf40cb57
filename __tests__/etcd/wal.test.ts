import { describe, expect, it } from 'vitest'
import { lastWalEntry, membersInSnapshot, parseConfigSwitch } from '../../src/etcd/storage/wal.js'
import { snapshotFile } from './raft-snapshot.fixture.js'
import { RECORDED } from './wal.fixture.js'

const A = 'f1b2c3d4e5f60718'
const B = '2'
const OLD = { voters: [A, B], learners: [] }
const LISTED = { voters: [A], learners: ['ffffffffffffffff'] }

describe('reading the members from a raft snapshot file', () => {
  it.each([false, true])(
    'returns both the raft configuration and the member list (packed protobuf: %s)',
    (packed) => {
      const members = { raft: { voters: [A, B], learners: ['7', '80'] }, listed: LISTED }
      expect(membersInSnapshot(snapshotFile(members, { packed }))).toEqual(members)
    },
  )

  it('returns nothing for a truncated, damaged or empty snapshot', () => {
    const file = snapshotFile({ raft: OLD, listed: LISTED })
    for (let length = 0; length < file.length; length++) {
      expect(membersInSnapshot(file.subarray(0, length))).toBeUndefined()
    }
    expect(membersInSnapshot(Buffer.from('no snapshot at all'))).toBeUndefined()
  })
})

it.each([
  [
    `{"level":"info","logger":"raft","msg":"f1b2c3d4e5f60718 switched to configuration voters=(${BigInt(`0x${A}`)} 2)"}`,
    OLD,
  ],
  [`2 switched to configuration voters=(${BigInt(`0x${A}`)}) learners=(18446744073709551615)`, LISTED],
  ['2 switched to configuration voters=()', { voters: [], learners: [] }],
  ['2 became follower at term 3', undefined],
])('the raft configuration is parsed from the log line: %s', (line, expected) => {
  expect(parseConfigSwitch(line)).toEqual(expected)
})

const LAST = { term: '2', index: '6' }

describe('the WAL reader', () => {
  it.each([
    ['that ends at the last record', RECORDED],
    ['with preallocated space', Buffer.concat([RECORDED, Buffer.alloc(4096)])],
    ['whose start is missing', RECORDED.subarray(200)],
    ['that starts with garbage', Buffer.concat([Buffer.alloc(80, 0xa5), RECORDED])],
  ])('finds the last entry in a WAL %s', (_, end) => expect(lastWalEntry(end)).toEqual(LAST))

  it('returns the previous entry if the last one is truncated', () => {
    // Cuts off the 24-byte state record, and before it the 32-byte entry and its header.
    expect(lastWalEntry(RECORDED.subarray(0, -88))).toEqual({ term: '2', index: '5' })
  })

  it.each([
    ['an empty file', Buffer.alloc(0)],
    ['only preallocated space', Buffer.alloc(4096)],
    ['a file that is not a WAL', Buffer.from('not a log, but a text that goes on for a while'.repeat(9))],
    ['a partial record', RECORDED.subarray(-24)],
  ])('finds nothing in %s', (_, end) => expect(lastWalEntry(end)).toBeUndefined())
})
