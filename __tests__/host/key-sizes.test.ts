import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs'
import * as fc from 'fast-check'
import { afterAll, describe, expect, it, vi } from 'vitest'
import { DEFAULT_TIMEOUTS } from '../../src/etcd/api/vital-signs.js'
import { keySizesReader } from '../../src/etcd/storage/key-sizes.js'
import { streamKeySizes } from '../../src/host/diagnosis.js'
import { sampleKeys } from '../../src/host/key-sample.js'
import { measureDatabase } from '../../src/observe/health/examine.js'
import { boltFile, type Revision, VALUE_BYTE } from '../etcd/bolt-file.js'
import { BIG_ENDIAN_SNAPSHOT } from '../etcd/snapshot.fixture.js'
import { localSession, SHELLS } from './local-session.js'
import { privateDirectory } from './private-directory.js'
import { siteOf } from './site.js'

const revisions = fc.array(
  fc.record({
    key: fc.oneof(
      fc.constantFrom('/a/1', '/a/2', '/b/c/d', 'x', '\0\xff\n', 'k'.repeat(3000)),
      fc.string({ minLength: 1 }),
    ),
    valueBytes: fc.option(fc.oneof(fc.nat(300), fc.nat(70_000)), { nil: undefined }),
    lease: fc.nat(3),
  }),
  { maxLength: 60, size: 'max' },
)

const bytesOf = (all: readonly Revision[]): number =>
  all.reduce((sum, { key, valueBytes = 0 }) => sum + key.length + valueBytes, 0)

describe.each(SHELLS)('key sizes read from the database file under $name', ({ argv }) => {
  const dataDir = privateDirectory('key-sizes-')
  mkdirSync(`${dataDir}/member/snap`, { recursive: true })
  afterAll(() => rmSync(dataDir, { recursive: true }))
  const read = async (file: Buffer) => {
    writeFileSync(`${dataDir}/member/snap/db`, file)
    const [reader, lines] = [keySizesReader(file.length), [] as string[]]
    await streamKeySizes(siteOf(localSession(argv), { dataDir }), file.length, (line) => {
      lines.push(line)
      reader.take(line)
    })
    const sent = lines.map((line) => Buffer.from(line.split(' ')[6] ?? '', 'base64'))
    return { contents: reader.contents(), hasSentValue: sent.some((bytes) => bytes.includes(VALUE_BYTE)) }
  }

  it('are exact for any database, and no byte of a value leaves the host', () =>
    fc.assert(
      fc.property(
        revisions,
        fc.record({
          first: fc.constantFrom(2, 5e12),
          fanOut: fc.integer({ min: 2, max: 9 }),
          leases: fc.integer({ min: 3, max: 20 }),
        }),
        async (all, form) => {
          const live = [...new Map(all.map((one) => [one.key, one])).values()].filter(
            (one) => one.valueBytes !== undefined,
          )
          const leased = new Set(live.flatMap(({ lease }) => lease || []))
          const { contents, hasSentValue } = await read(boltFile(all, form))
          expect(hasSentValue).toBe(false)
          expect(contents).toMatchObject({
            revision: all.length && form.first + all.length - 1,
            compactedRevision: form.first - 1,
            keys: live.length,
            revisions: all.length,
            liveBytes: bytesOf(live),
            historyBytes: bytesOf(all) - bytesOf(live),
            leases: {
              count: form.leases,
              withoutKeys: form.leases - leased.size,
              longestTtlSeconds: 599 + form.leases,
            },
            estimates: [],
          })
          expect(contents!.prefixes.reduce((sum, row) => sum + row.liveBytes, 0)).toBe(bytesOf(live))
        },
      ),
      { numRuns: 20 },
    ))

  it('can be sampled, which picks each key by its share of the bytes', async () => {
    const small = Array.from({ length: 40 }, (_, at) => ({ key: `small/${at}`, valueBytes: 10, lease: 0 }))
    const file = boltFile([...small, { key: '\0huge\xff', valueBytes: 1_400_000, lease: 0 }, ...small])
    writeFileSync(`${dataDir}/member/snap/db`, file)
    const sample = await sampleKeys(siteOf(localSession(argv), { dataDir }), file.length)
    expect(sample.filter((key) => key === '\0huge\xff').length).toBeGreaterThanOrEqual(5)
    expect(sample.length).toBeLessThan(30)
  })

  it('are exact after a restore that bumped the revision', async () => {
    const file = boltFile([{ key: 'a', valueBytes: 500, lease: 0 }], { bumpedTo: 5e9 })
    expect((await read(file)).contents).toMatchObject({ revision: 5e9, keys: 1, revisions: 1, estimates: [] })
  })

  it('are exact for a big-endian database', async () => {
    expect((await read(BIG_ENDIAN_SNAPSHOT)).contents).toMatchObject({
      revision: 13,
      keys: 12,
      liveBytes: 18_051,
      leases: { count: 1, longestTtlSeconds: 600 },
      estimates: [],
    })
  })

  const SAMPLE = boltFile(
    Array.from({ length: 20 }, (_, n) => ({ key: `/k/${n}`, valueBytes: 500, lease: 0 })),
  )

  it('are read in bounded time and leak no values if page headers are damaged', () =>
    fc.assert(
      fc.property(
        fc.array(fc.tuple(fc.nat(SAMPLE.length / 4096 - 1), fc.nat(90), fc.nat(200)), {
          minLength: 3,
          maxLength: 12,
        }),
        async (blows) => {
          const file = Buffer.from(SAMPLE)
          for (const [page, offset, byte] of blows) file[page * 4096 + offset] = byte
          const result = await read(file).catch((error: Error) => error.message)
          if (typeof result === 'string') expect(result).toContain('the file is damaged')
          else expect([result.contents === undefined, result.hasSentValue]).toEqual([false, false])
        },
      ),
      { numRuns: 15 },
    ))

  it("are marked as estimates if a page does not match its parent's reference", async () => {
    const file = Buffer.from(SAMPLE).fill(0, 5 * 4096, 6 * 4096)
    expect((await read(file)).contents).toMatchObject({
      keys: 17,
      estimates: [expect.stringContaining('could not be read')],
    })
  })

  it('count no row twice if etcd reuses the newest leaf page as a branch page during the read', async () => {
    // Two leaves under one branch: the pages 3 (the newest), 5 and 6.
    const file = boltFile(['a', 'b', 'c', 'd'].map((key) => ({ key, valueBytes: 500, lease: 0 })))
    file.copy(file, 3 * 4096 + 8, 6 * 4096 + 8, 7 * 4096)
    file.writeUInt32LE(2, 3 * 4096 + 16 + 16 + 8)
    expect((await read(file)).contents).toMatchObject({
      keys: 3,
      historyBytes: 0,
      estimates: [expect.stringContaining('could not be read')],
    })
  })

  describe('while etcd commits between all reads, and reuses the root page as the newest leaf', () => {
    // The root is page 6, and the newest leaf is page 3.
    const intact = boltFile(['a', 'b', 'c', 'd'].map((key) => ({ key, valueBytes: 500, lease: 0 })))
    const reused = Buffer.from(intact)
    intact.copy(reused, 6 * 4096 + 8, 3 * 4096 + 8, 4 * 4096)

    /** Each attempt reads the transaction ID twice. The stub gives every read of the file another one. */
    const measureWithReuse = (lastReusedRead: number) => {
      const stubs = `${dataDir}/busy-${lastReusedRead}`
      mkdirSync(stubs)
      for (let number = 1; number <= 200; number++) {
        const file = Buffer.from(number > 10 && number <= lastReusedRead ? reused : intact)
        for (const metaPage of [0, 4096]) file.writeUInt32LE(100 + number, metaPage + 64)
        writeFileSync(`${stubs}/${number}`, file)
      }
      writeFileSync(`${stubs}/dd`, `#!/bin/sh\ncd ${stubs}; echo >>reads; exec cat $(wc -l <reads)\n`, {
        mode: 0o755,
      })
      writeFileSync(`${dataDir}/member/snap/db`, intact)
      const site = siteOf(localSession(argv, { PATH: `${stubs}:${process.env['PATH']}` }), { dataDir })
      const member = { name: 'etcd-1', role: 'follower', dbSize: intact.length, ...DEFAULT_TIMEOUTS } as const
      return measureDatabase(site, member, () => {})
    }

    it('come from an attempt that found the root', async () =>
      expect(await measureWithReuse(55)).toMatchObject({ ok: true, value: { keys: 4 } }))

    it('are missing, with a reason, if the root does not come back', async () =>
      expect(await measureWithReuse(200)).toEqual({
        ok: false,
        reason: expect.stringContaining('changed faster than'),
      }))
  })

  it.skipIf(!existsSync('/proc/self/autogroup')).each([
    ["in a low-priority autogroup, without changing the session's priority", 9999, 'nice 10'],
    ['at the normal priority on an overloaded host', 0, 'nice 0'],
  ])('are read %s', async (_, cores, priority) => {
    writeFileSync(`${dataDir}/member/snap/db`, SAMPLE)
    const awk = '#!/bin/sh\ncut -d" " -f2- /proc/self/autogroup /proc/$PPID/autogroup\n'
    writeFileSync(`${dataDir}/awk`, awk, { mode: 0o755 })
    writeFileSync(`${dataDir}/nproc`, `#!/bin/sh\necho ${cores}\n`, { mode: 0o755 })
    const session = localSession(argv, { PATH: `${dataDir}:${process.env['PATH']}` })
    const priorities = async (): Promise<readonly string[]> => {
      const lines: string[] = []
      await streamKeySizes(siteOf(session, { dataDir }), 0, (line) => lines.push(line))
      return lines
    }
    // Without CAP_SYS_ADMIN, the kernel accepts one such change per 100 ms on the whole machine.
    await expect.poll(priorities, { interval: 150, timeout: 10_000 }).toEqual([priority, 'nice 0'])
  })

  it('are read for at most five minutes, and the reason then lists the largest prefixes so far', async ({
    onTestFinished,
  }) => {
    const site = siteOf(localSession(argv), { dataDir })
    const run: typeof site.run = ({ stdout, timeoutMs }) => {
      stdout!.write(`start\nrow 2 1048576 0 4 0 ${btoa('/a/1')}\n`)
      const clock = vi
        .spyOn(performance, 'now')
        .mockReturnValue(performance.now() + Math.min(timeoutMs, 300_000))
      onTestFinished(() => clock.mockRestore())
      return Promise.reject(new Error('it did not end'))
    }
    const member = { name: 'etcd-1', role: 'follower', dbSize: 2 ** 33, ...DEFAULT_TIMEOUTS } as const
    expect(await measureDatabase({ ...site, run }, member, () => {})).toEqual({
      ok: false,
      hasTimedOut: true,
      reason: expect.stringMatching(
        /^the scan was stopped after 5 min, .*; of the 1(?:\.0)? MiB that it read, .* has 1/,
      ),
    })
  })

  it('cannot be read from a file that is not a database', () =>
    expect(read(Buffer.from('root:x:0:0\n'))).rejects.toThrow('the file is damaged'))
})
