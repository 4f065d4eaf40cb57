import { mkdirSync, mkdtempSync, rmSync, truncateSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { membersInDatabase } from '../../src/etcd/storage/database.js'
import { lastWalEntry, peerUrlsInLogEntry } from '../../src/etcd/storage/wal.js'
import { readDataExcerpts } from '../../src/host/data.js'
import { GROWN } from '../etcd/database.fixture.js'
import { desiredOf } from '../etcd/desired.fixture.js'
import { RECORDED } from '../etcd/wal.fixture.js'
import { localSession, SHELLS } from './local-session.js'
import { siteOf } from './site.js'

const tempDir = mkdtempSync(join(tmpdir(), 'remains-'))
afterAll(() => rmSync(tempDir, { recursive: true, force: true }))

const memberIn = (name: string, before: Buffer) => {
  const dataDir = join(tempDir, name)
  for (const part of ['wal', 'snap']) mkdirSync(join(dataDir, 'member', part), { recursive: true })
  const log = join(dataDir, 'member/wal/0000000000000001-0000000000000007.wal')
  writeFileSync(join(dataDir, 'member/wal/0000000000000000-0000000000000000.wal'), 'older')
  writeFileSync(log, Buffer.concat([before, RECORDED]))
  truncateSync(log, 64_000_000)
  return { ...desiredOf().layout, dataDir, walDir: '' }
}

describe.each(SHELLS)("reading membership from a member's data files under $name", ({ name, argv }) => {
  it.each([
    ['a short WAL', Buffer.alloc(0)],
    ['a long WAL', Buffer.alloc(3_000_000, 0xa5)],
  ])('reads the members and the last entry from data with %s', async (of, before) => {
    const layout = memberIn(`${name} ${of}`, before)
    writeFileSync(join(layout.dataDir, 'member/snap/db'), GROWN)
    writeFileSync(
      join(layout.dataDir, 'member/snap/0000000000000002-0000000000000005.snap'),
      '{"Path":"/0/members/8e9e05c521646942/attributes"} and its log: /0/members/8e9e05c521646942/attributes',
    )
    const { walHead, walTail, startedMemberIds, databasePages } = await readDataExcerpts(
      siteOf(localSession(argv), layout),
    )
    expect(startedMemberIds).toContain('8e9e05c521646942')
    expect(walHead).toEqual(Buffer.concat([before, RECORDED]).subarray(0, 160))
    expect(lastWalEntry(walTail)).toEqual({ term: '2', index: '6' })
    const { rows } = membersInDatabase(databasePages, '')
    expect(rows.map(({ name }) => name).sort()).toEqual(['', '', 'etcd-1'])
  })

  it('reads peer URL updates in WAL order', async () => {
    const entries = [
      '{"id":18446744073709551615,"peerURLs":["https://[::1]:2","https://b:2"]}',
      '{"id":10,"peerURLs":["https://in-a-value:2"],"name":"a"}',
      '{"id":10,"peerURLs":["https://a:2"]}',
    ]
    const layout = memberIn(`${name} moved`, Buffer.from(entries.join('\u0018')))
    const { peerUrlEntries } = await readDataExcerpts(siteOf(localSession(argv), layout))
    expect(peerUrlEntries.flatMap(peerUrlsInLogEntry)).toEqual([
      { id: 'ffffffffffffffff', peerUrls: ['https://[::1]:2', 'https://b:2'] },
      { id: 'a', peerUrls: ['https://a:2'] },
    ])
  })

  it('returns empty excerpts if the data directory does not exist', async () => {
    const layout = { ...desiredOf().layout, dataDir: join(tempDir, 'none'), walDir: '' }
    expect(await readDataExcerpts(siteOf(localSession(argv), layout))).toEqual({
      walHead: Buffer.alloc(0),
      walTail: Buffer.alloc(0),
      walTailOffset: 0,
      startedMemberIds: [],
      peerUrlEntries: [],
      databasePages: [],
    })
  })
})
