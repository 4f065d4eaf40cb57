import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { parseAccount } from '../../src/host/parse-facts.js'
import { parseStorage, type StorageRows } from '../../src/host/parse-storage.js'
import { processorMs } from '../processor-time.js'

const rows = (more: Partial<StorageRows>): StorageRows => ({
  mounts: [['data', '36']],
  lines: [],
  storage: [],
  labels: ['data', 'bin'],
  ...more,
})
const dataOf = (more: Partial<StorageRows>) => parseStorage(rows(more)).get('data')

describe("parsing a host's mounts and free space", () => {
  it.each([
    [
      'a disk',
      '36 35 98:0 / /var/lib/etcd rw,noatime shared:1 - ext4 /dev/sdb1 rw,errors=continue',
      { device: '98:0', point: '/var/lib/etcd', type: 'ext4', noexec: false },
    ],
    [
      'a noexec bind mount with two optional fields',
      '36 35 8:1 /opt /opt rw,noexec,nosuid shared:1 master:2 - xfs /dev/sda1 rw,exec',
      { device: '8:1', point: '/opt', type: 'xfs', noexec: true },
    ],
    [
      'a path with a space, without optional fields',
      '36 35 0:27 / /my\\040disk ro - nfs4 srv:/x\\011y rw,noexec',
      { device: '0:27', point: '/my disk', type: 'nfs4', noexec: false },
    ],
  ])('reads the mountinfo line of %s', (_, line, mount) => {
    expect(dataOf({ lines: [['1 0 8:1 / / rw - ext4 /dev/sda1 rw'], [line]] })).toEqual({ mount })
  })

  it.each([
    ["no line has the mount's ID", '37 35 98:0 / /x rw - ext4 /dev/sdb1 rw'],
    ['the line is truncated', '36 35 98:0 / /x rw'],
    ['the line has another format', '36 is not a mount at all - is it'],
  ])('returns no mount if %s', (_, line) => expect(dataOf({ lines: [[line]] })).toEqual({}))

  it.each([
    ['some is free', [['1000 12 3 4096'], ['0 0 1 1']], { availableInodes: 12, availableBytes: 12_288 }],
    ['none is free', [['1000 0 0 4096'], ['0 0 1 1']], { availableInodes: 0, availableBytes: 0 }],
    ['the file system does not count inodes', [['0 0 3 1024'], ['1 1 1 1']], { availableBytes: 3072 }],
    ['the size is known', [['0 0 3 1024 10'], ['1 1 1 1 1']], { availableBytes: 3072, totalBytes: 10_240 }],
    ['there are fewer rows than directories', [['1000 12 3 4096']], {}],
    ['the values are not numbers', [['? ? 1 1'], ['1 1 1 1']], {}],
  ])('parses free space if %s', (_, storage, expected) => expect(dataOf({ storage })).toEqual(expected))

  it('parses arbitrary text in linear time', async () => {
    const text = fc.array(fc.string({ unit: 'binary' }), { maxLength: 3 })
    await fc.assert(
      fc.property(fc.array(text), fc.array(text), fc.array(text), (mounts, lines, storage) => {
        for (const facts of parseStorage(rows({ mounts, lines, storage })).values())
          expect(typeof facts).toBe('object')
      }),
    )
    const long = `36 35 98:0 / /${'\\040 '.repeat(20_000)}`
    const storage = [[`${' '.repeat(50_000)}1 1`], ['']]
    expect(processorMs(() => dataOf({ lines: [[long]], storage }))).toBeLessThan(5000)
  })
})

describe("parsing the service user's account", () => {
  it.each([
    ['a normal account', ['998', 'etcd', 'yes'], { uid: '998', nameOfUid: 'etcd', groupExists: true }],
    [
      'an account without a group',
      ['998', 'etcd', 'no'],
      { uid: '998', nameOfUid: 'etcd', groupExists: false },
    ],
    [
      'an account that is not in /etc/passwd',
      ['70001', '', 'yes'],
      { uid: '70001', nameOfUid: '', groupExists: true },
    ],
    ['an incomplete row', ['yes'], undefined],
    ['a missing row', undefined, undefined],
  ])('returns the UID and group status, or nothing, for %s', (_, row, expected) =>
    expect(parseAccount(row)).toEqual(expected),
  )
})
