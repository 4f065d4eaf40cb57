/** Streams the journal of a service from its host. */
import { PassThrough, Writable } from 'node:stream'
import type { HostSession } from '../ssh/host-session.js'
import { commandFailure } from './run-script.js'
import { sh } from './scripts.js'

export interface JournalLine {
  /** Microseconds since the epoch, by the host's clock. */
  readonly time: number
  /** As the host printed it, such as `etcd[812]: MESSAGE`. */
  readonly text: string
}

export interface JournalRange {
  /** The time of the first line, as in `JournalLine`. */
  readonly since?: number | undefined
  /** Limits the existing entries to the last ones. */
  readonly lines?: number | undefined
  readonly follow?: boolean
}

/** journald itself splits a service's output at 48 KiB (LineMax in journald.conf(5)). */
const MAX_LINE_LENGTH = 64 * 1024

/** The output that may wait for the reader before the host has to wait too. */
const BUFFER_BYTES = 256 * 1024

/** Parses a line of `journalctl --output=short-unix`. A line without a time gets `previousTime`. */
export const parseJournalLine = (line: string, previousTime: number): JournalLine => {
  const [prefix = '', seconds, micros] = /^(\d{1,10})\.(\d{6}) /.exec(line) ?? []
  const end = line.length > MAX_LINE_LENGTH ? '...' : ''
  const text = line.slice(prefix.length, MAX_LINE_LENGTH) + end
  return { time: prefix === '' ? previousTime : Number(`${seconds}${micros}`), text }
}

/**
 * Yields the lines of a service's journal in batches, as they arrive. Closing the session ends journalctl on
 * the host. Throws Failure after the last line if journalctl fails or the connection is lost.
 */
export const streamJournal = async function* (
  session: HostSession,
  serviceName: string,
  { since = 0, lines, follow = false }: JournalRange,
): AsyncGenerator<readonly JournalLine[]> {
  const stdout = new PassThrough({ highWaterMark: BUFFER_BYTES, encoding: 'utf8' })
  let errors = ''
  const stderr = new Writable({
    write: (chunk: Buffer, _, done) => {
      errors = (errors + chunk.toString()).slice(-2000)
      done()
    },
  })
  // Given both options, some versions of journalctl print the first lines since that time, not the last.
  const range =
    lines === undefined ? ['--no-tail', `--since=@${Math.floor(since / 1e6)}`] : [`--lines=${lines}`]
  const args = [serviceName, ...range, ...(follow ? ['--follow'] : [])]
  const script = sh['stream-journal']
  const ended = session.run({ label: 'read the journal', script, args, stdout, stderr, timeoutMs: 30_000 })
  void ended.catch(() => {}).then(() => stdout.end())
  let [unfinished, time] = ['', 0]
  for await (const chunk of stdout as AsyncIterable<string>) {
    const texts = (unfinished + chunk).split('\n')
    unfinished = texts.pop()!.slice(0, MAX_LINE_LENGTH + 1)
    const parsed = texts.map((text) => {
      const line = parseJournalLine(text, time)
      time = line.time
      return line
    })
    yield parsed.filter((line) => line.time >= since)
  }
  const result = await ended
  if (result.code !== 0)
    throw commandFailure(session, 'cannot read the journal', { ...result, stderr: errors })
}
