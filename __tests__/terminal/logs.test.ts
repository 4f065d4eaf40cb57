import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { PassThrough, Readable } from 'node:stream'
import { describe, expect, it, onTestFinished } from 'vitest'
import { parseProgramArguments } from '../../src/command-line/arguments.js'
import { type JournalLine, type JournalRange, streamJournal } from '../../src/host/journal.js'
import { readLogOptions } from '../../src/inputs/log-options.js'
import { mergeByTime } from '../../src/run/logs/merge.js'
import { localSession } from '../host/local-session.js'

const NOW = new Date('2027-01-09T12:00:00Z')
const micros = (time: string): number => Date.parse(`2027-01-09T${time}Z`) * 1000

const parse = (text: string) => {
  const line = parseProgramArguments(['logs', ...text.split(' ').filter(Boolean)])
  const { options, errors } = readLogOptions(line.logFlags!, NOW)
  return { line, options, errors: [...line.errors, ...errors].map((one) => `${one.argument} ${one.rule}`) }
}

describe('the arguments of logs', () => {
  it.each([
    ['', { since: undefined, lines: 100, follow: false, members: [] }],
    ['--since 30m', { since: micros('11:30:00'), lines: undefined }],
    ['--since -1h -n5', { since: micros('11:00:00'), lines: 5 }],
    ['--since=2027-01-09T12:15+01:00', { since: micros('11:15:00') }],
    ['--since 2027-01-09T11:59:01.123Z', { since: micros('11:59:01') }],
    ['-f --tail 0', { follow: true, lines: 0 }],
    ['--follow=false --lines=7', { follow: false, lines: 7 }],
    ['--member a,b --member 10.0.0.3', { members: ['a', 'b', '10.0.0.3'] }],
  ])('accept "%s"', (text, options) => expect(parse(text)).toMatchObject({ options, errors: [] }))

  it('leave the cluster and the inputs to status, wherever the own flags are', () =>
    expect(Object.fromEntries(parse('-f production --since 1h --ssh-port 2').line.flags)).toEqual({
      cluster: ['production'],
      'ssh-port': ['2'],
      operation: ['status'],
    }))

  it('report all problems together', () =>
    expect(parse('--json --since 2027-01-09T11:00 --lines many --member --follow').errors).toEqual([
      '--json does nothing for logs',
      '--since has no time zone; add Z for UTC, or an offset (example: 30m, or 2026-12-24T03:00Z)',
      '--lines is not a whole number from 0 to 1000000 (example: 500)',
      '--member has an empty name',
    ]))

  it.each(['30', 'yesterday', '2027-01-09T12:01Z', ''])('reject --since=%s', (text) =>
    expect(parse(`--since=${text}`).errors).toEqual([expect.stringMatching(/^--since is /)]),
  )
})

describe('the journal of a host', () => {
  /** Reads from a journalctl that runs this script. */
  const read = async (script: string, range: JournalRange = {}) => {
    const dir = mkdtempSync(join(tmpdir(), 'journal-'))
    onTestFinished(() => rmSync(dir, { recursive: true }))
    writeFileSync(join(dir, 'journalctl'), `#!/bin/sh\n${script}`, { mode: 0o755 })
    const session = localSession(['sh'], { PATH: `${dir}:${process.env['PATH']}` })
    const lines: JournalLine[] = []
    for await (const batch of streamJournal(session, 'etcd', range)) lines.push(...batch)
    return lines
  }

  it('keeps the further lines of an entry with it, and drops entries before since', async () => {
    const script = String.raw`printf '1.000001 a: old\n   old too\n1.000002 a: panic\n   9.000000 stack\n'`
    expect(await read(script, { since: 1_000_002 })).toEqual([
      { time: 1_000_002, text: 'a: panic' },
      { time: 1_000_002, text: '   9.000000 stack' },
    ])
  })

  it('cuts a huge line', async () => {
    const lines = await read(`printf '1.000000 '; head -c 5000000 /dev/zero; echo; echo 2.000000 next`)
    expect(lines.map(({ text }) => [text.length, text.slice(-3)])).toEqual([
      [64 * 1024 - 6, '...'],
      [4, 'ext'],
    ])
  })

  it('fails with the error of journalctl', () =>
    expect(read('echo Bad message >&2; exit 1')).rejects.toThrow(/cannot read the journal.*Bad message/))
})

describe('merging logs', () => {
  const batch = (...times: readonly number[]) => times.map((time) => ({ time }))
  const merge = (count: number, maxWaitMs?: number) => {
    const streams = Array.from({ length: count }, () => new PassThrough({ objectMode: true }))
    const merged = mergeByTime<{ time: number }>(
      streams.map((stream) => stream[Symbol.asyncIterator]()),
      maxWaitMs,
    )
    const next = async () => ((await merged.next()).value as { time: number }[]).map(({ time }) => time)
    const rest = async () =>
      (await Readable.from(merged).toArray()).flat().map(({ time }: { time: number }) => time)
    return { streams: streams as [PassThrough, PassThrough, PassThrough], next, rest }
  }

  it('waits for the slowest stream, and keeps the order of a stream whose clock goes back', async () => {
    const { streams, rest } = merge(3)
    const all = rest()
    streams[0].write(batch(2, 5))
    streams[0].write(batch())
    streams[0].end(batch(4, 9))
    streams[1].end()
    setTimeout(() => streams[2].end(batch(1, 3, 7)), 20)
    expect(await all).toEqual([1, 2, 3, 5, 4, 7, 9])
  })

  it('sorts lines that arrive together while following, and then does not wait for an idle stream', async () => {
    const { streams, next } = merge(3, 100)
    const first = next()
    streams[0].write(batch(2, 4))
    setImmediate(() => streams[1].write(batch(1, 3)))
    const seen = await first
    while (seen.length < 4) seen.push(...(await next()))
    expect(seen).toEqual([1, 2, 3, 4])
  })

  it('reads a stream no faster than its lines are printed', async () => {
    let batches = 0
    const endless = { next: () => Promise.resolve({ value: batch(++batches) }) }
    const merged = mergeByTime([endless])
    for (let printed = 0; printed < 10; printed++) await merged.next()
    await new Promise(setImmediate)
    expect(batches).toBe(11)
  })
})
