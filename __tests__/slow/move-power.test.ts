import { existsSync, readFileSync, rmSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { movingMember } from '../host/moving-member.js'
import { put } from '../host/one-member.js'

type Host = ReturnType<typeof movingMember>

const toDisk = (host: Host) =>
  host.move('fast/wal', ['old/member', 'disk/member'], ['disk/member/wal', 'fast/wal'])

/**
 * The number of syncs and renames that stage a move and start its timer. The rolling change tests cover them.
 */
const BEFORE_THE_STOP = 12

describe.skipIf(process.getuid?.() !== 0)(
  'unfinished work first: a host that loses power during a data move',
  () => {
    it('boots with the newest data where its unit expects it, at any point of the move or its rollback', async () => {
      let points = 0
      for (let isCut = true; isCut; points++) {
        const host = movingMember(['sh'])
        try {
          // etcd writes to the copies and then fails, so both directories are copied back.
          put(host.path('fails'), '')
          put(host.path('power'), `${BEFORE_THE_STOP + points}\n`)
          await toDisk(host).catch(() => undefined)
          const isBack = () => !existsSync(`${host.state}/previous`)
          await expect.poll(() => isBack() || existsSync(host.path('off')), { timeout: 30_000 }).toBe(true)
          isCut = existsSync(host.path('off'))
          const hasRun = Object.values(host.data()).some((lines) => lines.startsWith('first start'))
          rmSync(host.path('power'))
          host.boot()
          const inUse = Object.entries(host.data()).filter(([name]) => !name.includes('.moved-'))
          expect(Object.fromEntries(inUse), `point ${points}`).toEqual({
            'old/member/snap/db': 'keys',
            'old/member/wal/0.wal': expect.stringMatching(hasRun ? /^first start/ : /^first/) as unknown,
          })
          expect(readFileSync(host.unit, 'utf8')).toBe(`${host.path('old/member/wal')}\n`)
        } finally {
          host.remove()
        }
      }
      expect(points).toBeGreaterThan(30)
    }, 600_000)
  },
)
