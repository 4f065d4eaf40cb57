import * as fc from 'fast-check'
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
import { checkSnapshot, discardSnapshot, storeSnapshot, prepareSnapshot } from '../../src/host/snapshot.js'
import { listSnapshots, protectSnapshot, unprotectSnapshots } from '../../src/host/stored-snapshots.js'
import { IS_LONG_RUN } from '../long.js'
import { localSession, SHELLS } from './local-session.js'
import { privateDirectory } from './private-directory.js'

let tempDir: string
beforeEach(() => {
  tempDir = privateDirectory('snapshots ')
})
afterEach(() => rmSync(tempDir, { recursive: true, force: true }))

/** slow/power-loss-leftovers.test.ts covers the marker directory. */
const NO_MARKERS = ''

const digest = (bytes: Uint8Array): string => createHash('sha256').update(bytes).digest('hex')
/** Builds a snapshot as etcd sends it: whole pages, followed by their digest. */
const asSent = (text: string): Buffer => {
  const pages = Buffer.alloc(512 * Math.ceil(text.length / 512), text)
  return Buffer.concat([pages, createHash('sha256').update(pages).digest()])
}
const modeOf = (path: string): string => (statSync(path).mode & 0o777).toString(8)

// Making root the owner of snapshots requires root. The end-to-end tests always cover this.
describe.skipIf(process.getuid?.() !== 0).each(SHELLS)(
  'storing snapshots on a host under $name',
  ({ argv }) => {
    const session = localSession(argv)
    const keep = async (dir: string, name: string, older: readonly string[] = [], bytes = asSent(name)) => {
      const saved = await prepareSnapshot(session, dir, 1, NO_MARKERS)
      writeFileSync(saved, bytes, { mode: 0o666 })
      const checked = await checkSnapshot(session, saved)
      const record = { ...checked, release: '3.6.15', proven: true }
      const deletes = older.map((old) => join(dir, old))
      const kept = await storeSnapshot(
        session,
        { dir, temporaryPath: saved, name, pathsToDelete: deletes, record },
        NO_MARKERS,
      )
      return { ...checked, ...kept }
    }

    it('creates a private directory and stores the snapshot there with mode 600 and its digest', async () => {
      const dir = join(tempDir, 'to be made', 'etcd')
      const kept = await keep(dir, 'etcd-c1-20260101T000000Z-rev7.db', [], asSent('content'))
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

    it('keeps every snapshot of the same revision and second, each with its own metadata', async () => {
      const names = ['20261231T235959Z', '20270101T000000Z', '20270101T000001Z'].map(
        (time) => `etcd-c1-${time}-rev7.db`,
      )
      for (const name of names)
        expect((await keep(tempDir, names[0]!, [], asSent(name))).path).toBe(join(tempDir, name))
      expect(await listSnapshots(session, tempDir)).toMatchObject(
        names.map((name) => ({ name, sha256: digest(asSent(name)) })),
      )
    })

    it('deletes neither the snapshot of an unfinished restore nor its metadata, until the restore has ended', async () => {
      const nameOf = (day: number): string => `etcd-c1-2026010${day}T000000Z-rev1.db`
      const withRecords = (...days: number[]) =>
        days
          .map(nameOf)
          .flatMap((name) => [name, `.${name}.info`])
          .sort()
      await keep(tempDir, nameOf(1))
      await protectSnapshot(session, tempDir, nameOf(1))
      await keep(tempDir, nameOf(2), [nameOf(1)])
      await keep(tempDir, nameOf(3), [1, 2].map(nameOf))
      expect((await listSnapshots(session, tempDir)).map(({ inUse }) => inUse)).toEqual([true, undefined])
      await unprotectSnapshots(session, tempDir)
      expect(readdirSync(tempDir).sort()).toEqual(withRecords(1, 3))
      await keep(tempDir, nameOf(4), [1, 3].map(nameOf))
      expect(readdirSync(tempDir).sort()).toEqual(withRecords(4))
    })

    it('deletes only the listed files, and never a symlink, a directory or the new snapshot', async () => {
      const [link, directory, old, unnamed, name] = [1, 2, 3, 4, 5].map(
        (day) => `etcd-c1-2026010${day}T000000Z-rev1.db`,
      ) as [string, string, string, string, string]
      for (const file of [old, unnamed, 'mine.db']) writeFileSync(join(tempDir, file), '')
      symlinkSync('mine.db', join(tempDir, link))
      mkdirSync(join(tempDir, directory))
      const { deleted } = await keep(tempDir, name, [link, directory, old, name, 'gone.db'])
      expect(deleted).toEqual([join(tempDir, old)])
      for (const file of [link, directory, unnamed, name]) expect(existsSync(join(tempDir, file))).toBe(true)
    })

    it('records who took the snapshot, whether its member was compared, and the number to keep', async () => {
      const saved = await prepareSnapshot(session, tempDir, 1, NO_MARKERS)
      writeFileSync(saved, asSent('content'))
      const more = {
        compared: false,
        takenBy: 'deploy',
        keep: { count: 1000, time: '2026-01-01T00:00:00.000Z' },
      }
      const record = { ...(await checkSnapshot(session, saved)), release: '3.6.15', proven: false, ...more }
      await storeSnapshot(
        session,
        { dir: tempDir, temporaryPath: saved, name: 'a.db', pathsToDelete: [], record },
        NO_MARKERS,
      )
      expect(await listSnapshots(session, tempDir)).toMatchObject([more])
    })

    it('reports the free and required space if the disk is too full, and leaves no files', async () => {
      await expect(prepareSnapshot(session, tempDir, 1e15, NO_MARKERS)).rejects.toThrow(
        /cannot take a snapshot: .* has \d+\.\d MiB free, the snapshot needs 953674316\.\d MiB; no member was touched; free some space there, or choose another snapshot-dir/,
      )
      expect(readdirSync(tempDir)).toEqual([])
    })

    it('deletes the files of a killed attempt and of a discarded snapshot', async () => {
      const first = await prepareSnapshot(session, tempDir, 1, NO_MARKERS)
      writeFileSync(first, 'half')
      const second = await prepareSnapshot(session, tempDir, 1, NO_MARKERS)
      expect(readdirSync(tempDir)).toHaveLength(1)
      await discardSnapshot(session, second, NO_MARKERS)
      expect(readdirSync(tempDir)).toEqual([])
      await discardSnapshot(session, join(tempDir, 'something/else'), NO_MARKERS)
    })

    it.each([
      ['has one changed byte', Buffer.concat([Buffer.from('x'), asSent('content').subarray(1)])],
      ['is truncated', asSent('content').subarray(0, 20)],
      [
        'lacks its last page',
        Buffer.concat([asSent('x'.repeat(1000)).subarray(0, 512), asSent('x'.repeat(1000)).subarray(-32)]),
      ],
      [
        'has the right digest but does not consist of whole pages',
        Buffer.concat([Buffer.from('x'), createHash('sha256').update('x').digest()]),
      ],
      ['is empty', Buffer.alloc(0)],
    ])('rejects a snapshot that %s', async (_name, bytes) => {
      await expect(keep(tempDir, 'etcd-c1-20260101T000000Z-rev7.db', [], bytes)).rejects.toThrow(
        /cannot keep the snapshot: the file does not match the checksum that etcd sent with it/,
      )
      expect(readdirSync(tempDir).filter((name) => !name.startsWith('.'))).toEqual([])
    })

    it('accepts an intact snapshot, and rejects one that is altered or truncated at any position', async () => {
      const saved = await prepareSnapshot(session, tempDir, 1, NO_MARKERS)
      const pages = fc.uint8Array({ minLength: 1, maxLength: 2000 })
      const where = fc.nat({ max: 100_000 })
      await fc.assert(
        fc.property(pages, where, fc.integer({ min: 1, max: 255 }), fc.boolean(), async (of, at, by, cut) => {
          const whole = asSent(Buffer.from(of).toString('latin1'))
          writeFileSync(saved, whole)
          expect(await checkSnapshot(session, saved)).toEqual({ sha256: digest(whole), size: whole.length })
          const place = at % whole.length
          const other = Buffer.from(cut ? whole.subarray(0, place) : whole)
          if (!cut) other[place]! ^= by
          writeFileSync(saved, other)
          await expect(checkSnapshot(session, saved)).rejects.toThrow(/the checksum that etcd sent with it/)
        }),
        { numRuns: IS_LONG_RUN ? 10 : 4 },
      )
    })

    it('never replaces a file of the same name', async () => {
      writeFileSync(join(tempDir, 'etcd-c1-20260101T000000Z-rev7.db'), 'there')
      await keep(tempDir, 'etcd-c1-20260101T000000Z-rev7.db')
      await keep(tempDir, 'a.db')
      await expect(keep(tempDir, 'a.db')).rejects.toThrow('already exists')
      expect(readFileSync(join(tempDir, 'etcd-c1-20260101T000000Z-rev7.db'), 'utf8')).toBe('there')
    })
  },
)
