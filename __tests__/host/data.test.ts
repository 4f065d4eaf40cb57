import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import type { FolderMove } from '../../src/cluster/places.js'
import { moveData, parseSyncTimes, measureSyncTimes } from '../../src/host/data.js'
import sh from '../../src/host/sh.json'
import type { Command } from '../../src/ssh/port.js'
import { localSession, SHELLS } from './local-session.js'

let folder: string
const at = new Date('2026-12-19T00:50:07.123Z')
const path = (name: string): string => join(folder, name)
const move = (...moves: readonly FolderMove[]): Promise<readonly string[]> => going('there', moves)
const going = (direction: 'there' | 'back', moves: readonly FolderMove[]): Promise<readonly string[]> =>
  moveData(
    localSession(),
    { serviceUser: 'root' },
    {
      direction,
      at,
      timeoutMs: 30_000,
      moves: moves.map(([from, to]) => [path(from), path(to)] as const),
    },
  )
const log = (name: string): string => readFileSync(path(name), 'utf8')

describe('the data of a member that is moved', () => {
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'move-data-'))
    for (const name of ['old/member/wal', 'old/member/snap', 'new', 'fast']) {
      mkdirSync(path(name), { recursive: true })
    }
    writeFileSync(path('old/member/wal/0.wal'), 'log')
  })
  afterEach(() => rmSync(folder, { recursive: true }))

  const BOTH = [
    ['old/member', 'new/member'],
    ['new/member/wal', 'fast/wal'],
  ] as const

  it('is where it was asked for, and only there', async () => {
    expect(await move(...BOTH)).toEqual([])
    expect(log('fast/wal/0.wal')).toBe('log')
    expect([readdirSync(path('old')), readdirSync(path('new/member'))]).toEqual([[], ['snap']])
  })

  it('is gone on with where a run stopped between the two', async () => {
    await move(BOTH[0])
    await move(...BOTH)
    await move(...BOTH)
    expect(log('fast/wal/0.wal')).toBe('log')
  })

  it('comes back as far as it has gone, whatever was in its way', async () => {
    mkdirSync(path('fast/wal'))
    await expect(move(...BOTH)).rejects.toThrow(`${path('fast/wal')} already exists`)
    await going('back', BOTH.map(([from, to]) => [to, from] as const).reverse())
    expect(log('old/member/wal/0.wal')).toBe('log')
    expect([readdirSync(path('new')), readdirSync(path('fast/wal'))]).toEqual([[], []])
  })

  it('replaces nothing that is there, and is missed where it is nowhere', async () => {
    mkdirSync(path('new/member'))
    await expect(move(BOTH[0])).rejects.toThrow(`${path('new/member')} already exists`)
    expect(log('old/member/wal/0.wal')).toBe('log')
    await expect(move(['x', 'y'])).rejects.toThrow(`neither ${path('x')} nor ${path('y')} exists`)
  })

  /** /dev/shm is a file system of its own. */
  describe('on another disk', () => {
    let disk: string
    beforeEach(() => {
      disk = mkdtempSync('/dev/shm/move-data-')
      symlinkSync(disk, path('disk'))
    })
    afterEach(() => rmSync(disk, { recursive: true }))
    const TO_DISK = ['old/member/wal', 'disk/wal'] as const

    it('is copied, and what it was made from stays under another name', async () => {
      expect(await move(TO_DISK)).toEqual([path('old/member/wal.moved-20261219T005007Z')])
      expect(log('disk/wal/0.wal')).toBe('log')
      expect(readdirSync(path('old/member'))).toEqual(['snap', 'wal.moved-20261219T005007Z'])
    })

    it('leaves no half of a copy there on its way back', async () => {
      mkdirSync(path('disk/wal.moving'))
      await going('back', [[TO_DISK[1], TO_DISK[0]]])
      expect(readdirSync(disk)).toEqual([])
      expect(log('old/member/wal/0.wal')).toBe('log')
    })
  })
})

const PATIENT_SECONDS = 25

describe.skipIf(process.getuid?.() !== 0).each(SHELLS)('how fast a disk is, told by $name', ({ argv }) => {
  let folder = ''
  beforeEach(() => {
    folder = mkdtempSync('/var/lib/etcd-deploy-test-')
    mkdirSync(join(folder, 'data'))
  })
  afterEach(() => rmSync(folder, { recursive: true, force: true }))
  const layout = (walDir = '') => ({
    serviceUser: 'root',
    dataDir: join(folder, 'data'),
    walDir,
  })
  /** The script yields to every other process and ends after seconds, so on a busy machine it might not write at all. */
  const patient = () => {
    const session = localSession(argv)
    const run = ({ script, args = [], ...rest }: Command) =>
      session.run({
        ...rest,
        script: script.replace('nice -n 19 ', ''),
        args: args.map((arg, at) => (at === 3 ? String(PATIENT_SECONDS) : arg)),
      })
    return { ...session, run }
  }

  it('is what each write took, and nothing is left of it, nor of one that was killed', async () => {
    writeFileSync(join(folder, 'data/.etcd-deploy-sync'), 'left')
    const times = await measureSyncTimes(patient(), layout())
    expect(times.length).toBeGreaterThan(0)
    expect(times.every((ms) => ms > 0 && ms < PATIENT_SECONDS * 1000)).toBe(true)
    expect(readdirSync(join(folder, 'data'))).toEqual([])
  })

  it('is asked only as often as requested', async () => {
    const { stdout } = await patient().run({
      label: 'check how fast its disk is',
      script: sh['sync-times'],
      args: ['root', join(folder, 'data'), '3', '2'],
      timeoutMs: 55_000,
    })
    expect(parseSyncTimes(stdout)).toHaveLength(3)
  })

  it('is not known where it cannot be written to', async () => {
    const asked = measureSyncTimes(localSession(argv), layout(join(folder, 'none')))
    await expect(asked).rejects.toThrow('cannot measure the speed of its disk')
  })
})

it('is read off what dd says, of any length', () => {
  const said = [
    '1+0 records in',
    '1+0 records out',
    '8192 bytes (8.2 kB, 8.0 KiB) copied, 0.0041 s, 2.0 MB/s',
    '8192 bytes (8.2 kB, 8.0 KiB) copied, 6.9815e-05 s, 117 MB/s',
    "dd: error writing './.etcd-deploy-sync': No space left on device",
  ]
  expect(parseSyncTimes(said.join('\n')).map((ms) => Number(ms.toFixed(4)))).toEqual([4.1, 0.0698])
})
