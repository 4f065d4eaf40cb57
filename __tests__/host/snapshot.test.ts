import fc from 'fast-check'
import { createHash } from 'node:crypto'
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { checkSnapshot, discardSnapshot, keepSnapshot, prepareSnapshot } from '../../src/host/snapshot.js'
import { listSnapshots, protectSnapshot, unprotectSnapshots } from '../../src/host/stored-snapshots.js'
import { IS_LONG_RUN } from '../long.js'
import { localSession, SHELLS } from './local-session.js'
import { ownFolder } from './own-folder.js'

let folder: string
beforeEach(() => {
  folder = ownFolder('snapshots ')
})
afterEach(() => rmSync(folder, { recursive: true, force: true }))

const digest = (bytes: Uint8Array): string => createHash('sha256').update(bytes).digest('hex')
/** As etcd sends it: whole pages, with their digest behind them. */
const asSent = (text: string): Buffer => {
  const pages = Buffer.alloc(512 * Math.ceil(text.length / 512), text)
  return Buffer.concat([pages, createHash('sha256').update(pages).digest()])
}
const modeOf = (path: string): string => (statSync(path).mode & 0o777).toString(8)

// The snapshots are given to root, so only root can try this; the end-to-end tests do it in any case.
describe.skipIf(process.getuid?.() !== 0).each(SHELLS)('snapshots under $name', ({ argv }) => {
  const session = localSession(argv)
  const keep = async (dir: string, name: string, count: number, bytes = asSent(name)) => {
    const saved = await prepareSnapshot(session, dir, 1)
    writeFileSync(saved, bytes, { mode: 0o666 })
    const checked = await checkSnapshot(session, saved)
    const record = { ...checked, release: '3.6.15', proven: true }
    const deleted = await keepSnapshot(session, { dir, saved, name, prefix: 'etcd-c1-', keep: count, record })
    return { path: join(dir, name), ...checked, deleted }
  }

  it('makes a closed directory and gives the snapshot its name, closed too, with its digest', async () => {
    const dir = join(folder, 'to be made', 'etcd')
    const kept = await keep(dir, 'etcd-c1-20260101T000000Z-rev7.db', 3, asSent('content'))
    expect(kept).toEqual({
      path: join(dir, 'etcd-c1-20260101T000000Z-rev7.db'),
      sha256: digest(asSent('content')),
      size: 544,
      deleted: [],
    })
    expect([modeOf(dir), modeOf(kept.path)]).toEqual(['700', '600'])
    const name = 'etcd-c1-20260101T000000Z-rev7.db'
    expect(readdirSync(dir)).toEqual([`.${name}.info`, name])
    expect(await listSnapshots(session, dir)).toEqual([
      { name, size: 544, recordedSize: 544, sha256: kept.sha256, release: '3.6.15', proven: true },
    ])
  })

  it('deletes neither the snapshot of an unfinished restore nor its record, until the restore has ended', async () => {
    const nameOf = (day: number): string => `etcd-c1-2026010${day}T000000Z-rev1.db`
    const withRecords = (...days: number[]) =>
      days
        .map(nameOf)
        .flatMap((name) => [name, `.${name}.info`])
        .sort()
    await keep(folder, nameOf(1), 1)
    await protectSnapshot(session, folder, nameOf(1))
    for (const day of [2, 3]) await keep(folder, nameOf(day), 1)
    await unprotectSnapshots(session, folder)
    expect(readdirSync(folder).sort()).toEqual(withRecords(1, 3))
    await keep(folder, nameOf(4), 1)
    expect(readdirSync(folder).sort()).toEqual(withRecords(4))
  })

  it('deletes the oldest of this cluster and nothing else', async () => {
    const others = [
      'etcd-c1-20200101T000000Z-rev1.db.bak',
      'etcd-c2-20200101T000000Z-rev1.db',
      'etcd-c1-20200101-rev1.db',
      'mine.db',
      'x-etcd-c1-20200101T000000Z-rev1.db',
    ]
    for (const name of others) writeFileSync(join(folder, name), '')
    symlinkSync('mine.db', join(folder, 'etcd-c1-20190101T000000Z-rev1.db'))
    mkdirSync(join(folder, 'etcd-c1-20180101T000000Z-rev1.db'))
    const names = [3, 1, 2, 4].map((day) => `etcd-c1-2026010${day}T000000Z-rev${5 - day}.db`)
    for (const name of names) await keep(folder, name, 2)
    const left = readdirSync(folder).filter((name) => name.startsWith('etcd-c1-2026'))
    expect(left.sort()).toEqual([names[0], names[3]].sort())
    for (const name of others) expect(existsSync(join(folder, name))).toBe(true)
    expect(existsSync(join(folder, 'etcd-c1-20190101T000000Z-rev1.db'))).toBe(true)
  })

  it('refuses where there is no room, with both figures, and leaves nothing', async () => {
    await expect(prepareSnapshot(session, folder, 1e15)).rejects.toThrow(
      /cannot take a snapshot: .* has \d+\.\d MiB free, the snapshot needs 953674316\.\d MiB; no member was touched; free some space there, or choose another snapshot-dir/,
    )
    expect(readdirSync(folder)).toEqual([])
  })

  it('sweeps what a killed try left, and what is discarded', async () => {
    const first = await prepareSnapshot(session, folder, 1)
    writeFileSync(first, 'half')
    const second = await prepareSnapshot(session, folder, 1)
    expect(readdirSync(folder)).toHaveLength(1)
    await discardSnapshot(session, second)
    expect(readdirSync(folder)).toEqual([])
    await discardSnapshot(session, join(folder, 'something/else'))
  })

  it.each([
    ['changed in one byte', Buffer.concat([Buffer.from('x'), asSent('content').subarray(1)])],
    ['cut off', asSent('content').subarray(0, 20)],
    [
      'without its last page',
      Buffer.concat([asSent('x'.repeat(1000)).subarray(0, 512), asSent('x'.repeat(1000)).subarray(-32)]),
    ],
    [
      'longer than whole pages, with the right digest',
      Buffer.concat([Buffer.from('x'), createHash('sha256').update('x').digest()]),
    ],
    ['empty', Buffer.alloc(0)],
  ])('does not keep one that is %s', async (_name, bytes) => {
    await expect(keep(folder, 'etcd-c1-20260101T000000Z-rev7.db', 1, bytes)).rejects.toThrow(
      /cannot keep the snapshot: the file does not match the digest that etcd sent with it/,
    )
    expect(readdirSync(folder).filter((name) => !name.startsWith('.'))).toEqual([])
  })

  it('takes what is whole, and nothing that was altered or cut anywhere', async () => {
    const saved = await prepareSnapshot(session, folder, 1)
    const pages = fc.uint8Array({ minLength: 1, maxLength: 2000 })
    const where = fc.nat({ max: 100_000 })
    await fc.assert(
      fc.asyncProperty(
        pages,
        where,
        fc.integer({ min: 1, max: 255 }),
        fc.boolean(),
        async (of, at, by, cut) => {
          const whole = asSent(Buffer.from(of).toString('latin1'))
          writeFileSync(saved, whole)
          expect(await checkSnapshot(session, saved)).toEqual({ sha256: digest(whole), size: whole.length })
          const place = at % whole.length
          const other = Buffer.from(cut ? whole.subarray(0, place) : whole)
          if (!cut) other[place]! ^= by
          writeFileSync(saved, other)
          await expect(checkSnapshot(session, saved)).rejects.toThrow(/the digest that etcd sent with it/)
        },
      ),
      { numRuns: IS_LONG_RUN ? 10 : 4 },
    )
  })

  it('keeps the new one and the newest others, whatever the clocks of runners say', async () => {
    const nameOf = (day: number): string =>
      `etcd-c1-202601${String(day).padStart(2, '0')}T000000Z-rev${day}.db`
    const days = fc.uniqueArray(fc.integer({ min: 1, max: 28 }), { minLength: 1, maxLength: 6 })
    await fc.assert(
      fc.asyncProperty(days, fc.integer({ min: 1, max: 4 }), async ([fresh = 1, ...old], count) => {
        const dir = join(folder, 'kept')
        rmSync(dir, { recursive: true, force: true })
        mkdirSync(dir)
        for (const day of old) writeFileSync(join(dir, nameOf(day)), '')
        await keep(dir, nameOf(fresh), count)
        const newest = old.sort((a, b) => b - a).slice(0, count - 1)
        expect(readdirSync(dir).sort()).toEqual([
          `.${nameOf(fresh)}.info`,
          ...[fresh, ...newest].map(nameOf).sort(),
        ])
      }),
      { numRuns: IS_LONG_RUN ? 10 : 4 },
    )
  })

  it('never replaces a file of the same name', async () => {
    writeFileSync(join(folder, 'etcd-c1-20260101T000000Z-rev7.db'), 'there')
    await expect(keep(folder, 'etcd-c1-20260101T000000Z-rev7.db', 1)).rejects.toThrow(/already exists/)
    expect(readFileSync(join(folder, 'etcd-c1-20260101T000000Z-rev7.db'), 'utf8')).toBe('there')
  })
})
