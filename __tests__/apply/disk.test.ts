import { describe, expect, it } from 'vitest'
import { checkDisk, reportDisks, startDiskCheck } from '../../src/apply/disk.js'
import { hostsThat } from './context.fixture.js'

/** The output of dd for 100 writes, of which `slow` take 30 ms. */
const writes = (slow: number): string =>
  Array.from(
    { length: 100 },
    (_, at) => `8192 bytes (8.2 kB, 8.0 KiB) copied, ${at < slow ? '0.03' : '0.0004'} s, 23 MB/s`,
  ).join('\n')

/** Checks the disk of the first host, which returns these outputs in order. */
const ask = async (maxFsyncMs: number | undefined, ...answers: readonly string[]) => {
  const left = [...answers]
  const { context, said, ran } = hostsThat(() => ({ stdout: left.shift() ?? '' }))
  const desired = { ...context.desired, ...(maxFsyncMs === undefined ? {} : { maxFsyncMs }) }
  const failure = await checkDisk({ ...context, desired }, context.hosts[0]!).then(
    () => '',
    (error: Error) => error.message,
  )
  return { said: said.join('\n'), failure, times: ran.length }
}

describe('the disk latency check for a new member', () => {
  it('logs the latency, as a warning if the disk is slow', async () => {
    const quick = await ask(undefined, writes(1))
    expect(quick).toEqual({
      failure: '',
      times: 1,
      said: "etcd-10.0.0.1: its disk takes 0.4 ms (p50), 0.4 ms (p99) for a write of etcd's log",
    })
    const slow = await ask(undefined, writes(2), writes(2))
    expect(slow).toMatchObject({ failure: '', times: 2 })
    expect(slow.said).toMatch(
      /^warning: etcd-10.0.0.1: a write of etcd's log takes 30 ms \(p99\): above 10 ms.*$/,
    )
  })

  it('gives one warning for all slow disks', async () => {
    const { context, said } = hostsThat(() => ({ stdout: writes(2) }))
    await reportDisks(
      context,
      context.hosts.map((host) => startDiskCheck(context, host)),
    )
    expect(said).toEqual([
      expect.stringContaining(
        "warning: etcd-10.0.0.1, etcd-10.0.0.2, etcd-10.0.0.3: a write of etcd's log takes 30 ms, 30 ms, 30 ms",
      ),
    ])
  })

  it('does not warn about a disk that was slow only during the upload', async () => {
    expect((await ask(undefined, writes(9), writes(0))).said).not.toContain('warning')
  })

  it('measures again if the latency exceeds max-fsync, and fails if it still does', async () => {
    expect(await ask(20, writes(2), writes(1))).toMatchObject({ failure: '', times: 2 })
    const refused = await ask(20, writes(2), writes(2))
    expect(refused.times).toBe(2)
    expect(refused.failure).toContain("30 ms (p99) for a write of etcd's log, and max-fsync is 20 ms")
    expect(await ask(40, writes(2), writes(2))).toMatchObject({ failure: '' })
  })

  it('tolerates a failed measurement only if max-fsync is not set', async () => {
    const unknown = await ask(undefined, "dd: error writing '/proc/self/fd/3': No space left on device")
    expect(unknown).toMatchObject({ failure: '', said: expect.stringContaining('no space left on the disk') })
    expect((await ask(20)).failure).toContain('cannot measure the speed of its disk')
  })
})
