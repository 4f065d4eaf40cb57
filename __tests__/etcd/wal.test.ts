import { describe, expect, it } from 'vitest'
import { lastWalEntry, membersInSnapshot, membersSwitchedTo } from '../../src/etcd/storage/wal.js'
import { snapshotFile } from './raft-snapshot.fixture.js'
import { RECORDED } from './wal.fixture.js'

const A = 'f1b2c3d4e5f60718'
const B = '2'
const OLD = { voters: [A, B], learners: [] }
const LISTED = { voters: [A], learners: ['ffffffffffffffff'] }

describe('the members in a raft snapshot', () => {
  it.each([false, true])('are those of raft and those of the list, packed: %s', (packed) => {
    const members = { raft: { voters: [A, B], learners: ['7', '80'] }, listed: LISTED }
    expect(membersInSnapshot(snapshotFile(members, { packed }))).toEqual(members)
  })

  it('are not told by one that is cut off, damaged, or empty', () => {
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
])('raft says which members it works with: %s', (line, expected) => {
  expect(membersSwitchedTo(line)).toEqual(expected)
})

const LAST = { term: '2', index: '6' }

describe('the last entry of a log', () => {
  it.each([
    ['that ends there', RECORDED],
    ['with room for more', Buffer.concat([RECORDED, Buffer.alloc(4096)])],
    ['whose beginning is cut off', RECORDED.subarray(200)],
    ['behind what is no record', Buffer.concat([Buffer.alloc(80, 0xa5), RECORDED])],
  ])('is found in one %s', (_, end) => expect(lastWalEntry(end)).toEqual(LAST))

  it('is the one before, where the last one is cut off', () => {
    // A state of 24 octets, and before it the entry of 32 and its head.
    expect(lastWalEntry(RECORDED.subarray(0, -88))).toEqual({ term: '2', index: '5' })
  })

  it.each([
    ['nothing', Buffer.alloc(0)],
    ['room alone', Buffer.alloc(4096)],
    ['no log', Buffer.from('not a log, but a text that goes on for a while'.repeat(9))],
    ['a piece of a record', RECORDED.subarray(-24)],
  ])('is none in %s', (_, end) => expect(lastWalEntry(end)).toBeUndefined())
})
