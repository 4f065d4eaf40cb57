import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { PassThrough, Writable } from 'node:stream'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import type { Command, HostSession } from '../../src/ssh/host-session.js'
import { failureOf, open } from './open.js'
import { startServer, type TestServer } from './server.js'

const MIB = 1 << 20

let server: TestServer
let session: HostSession
beforeEach(async () => {
  server = await startServer()
  session = await open(server)
})
afterEach(async () => {
  await session.close()
  await server.close()
})

const asked = (script: string, stdout: Writable): Command => ({
  label: 'print something',
  script,
  timeoutMs: 50_000,
  stdout,
})

/** Returns a sink that pauses briefly after each chunk. */
const slow = () => {
  const [hash, seen] = [createHash('sha256'), { bytes: 0 }]
  const sink = new Writable({
    highWaterMark: 1,
    write: (chunk: Buffer, _encoding, done) => {
      hash.update(chunk)
      seen.bytes += chunk.length
      setTimeout(done, 1)
    },
  })
  return { sink, seen, sha256: () => hash.digest('hex') }
}

describe('streamed stdout', () => {
  it('reaches a slow consumer byte for byte, followed by the exit status', async () => {
    // Prints every byte value, and more data than both ends can buffer.
    const script = String.raw`bytes=$(awk 'BEGIN { while (i < 256) printf "\\%03o", i++ }')
      for n in $(seq 32768); do printf "$bytes"; done; echo said >&2; exit 5`
    const { sink, seen, sha256 } = slow()
    const result = await session.run(asked(script, sink))
    await new Promise<void>((resolve) => sink.end(resolve))
    expect(result).toEqual({ code: 5, stdout: '', stderr: 'said\n' })
    expect(seen.bytes).toBe(8 * MIB)
    const all = Buffer.from(Array.from({ length: 256 }, (_, byte) => byte))
    const whole = Buffer.alloc(8 * MIB, all)
    expect(sha256()).toBe(createHash('sha256').update(whole).digest('hex'))
  })

  it('applies backpressure, and ends the command when the consumer is destroyed', async () => {
    const stdout = new PassThrough()
    const failure = failureOf(session.run(asked('yes', stdout)))
    await sleep(500)
    // Only a bounded amount is buffered for a consumer that does not read.
    expect(stdout.readableLength + stdout.writableLength).toBeLessThan(8 * MIB)
    stdout.destroy()
    expect((await failure).facts.state).toBe('it is not known whether it took effect')
    expect(await session.run({ label: 'x', script: 'echo on', timeoutMs: 20_000 })).toMatchObject({
      stdout: 'on\n',
    })
  })

  it('fails without waiting for the timeout if the consumer is already destroyed', async () => {
    const stdout = new PassThrough()
    stdout.destroy()
    expect((await failureOf(session.run(asked('yes', stdout)))).facts.why).not.toMatch(/within/)
  })

  it.each([
    ['flowing', true],
    ['paused', false],
  ])('is reported as incomplete if the connection is lost while it is %s', async (_name, read) => {
    const stdout = new PassThrough()
    if (read) stdout.resume()
    const failure = failureOf(session.run(asked('yes', stdout)))
    await once(stdout, read ? 'data' : 'readable')
    server.cut()
    expect((await failure).facts.why).toMatch(/^the SSH connection was lost while it ran/)
    expect(stdout.writableEnded).toBe(false)
  })

  it('is not reported as complete if the command is killed', async () => {
    const stdout = new PassThrough()
    stdout.resume()
    const failure = await failureOf(session.run(asked('head -c 3000000 /dev/zero; kill -9 $$', stdout)))
    expect(failure.facts.why).toBe('it was killed by SIGKILL')
  })
})

describe('a command with streamed stdout and stderr', () => {
  const attached = (script: string, ...args: string[]) => {
    const [stdin, stdout, stderr] = [new PassThrough(), new PassThrough(), new PassThrough()]
    const ended = session.run({ ...asked(script, stdout), args, stdin, stderr, timeoutMs: 20_000 })
    const next = async (stream: PassThrough): Promise<string> => String((await once(stream, 'data'))[0])
    return { stdin, stdout, stderr, ended, next }
  }

  it('delivers each line immediately on the right stream, and adds no output of its own', async () => {
    const script = 'echo "$1"; read -r line; echo "$line" >&2; sleep 2; printf :1 >&2; exit 3'
    const { stdin, stdout, stderr, ended, next } = attached(script, "it's $(here)")
    const errors: Buffer[] = []
    stderr.on('data', (chunk: Buffer) => errors.push(chunk))
    expect(await next(stdout)).toBe("it's $(here)\n")
    stdin.write('typed\n')
    expect(await ended).toEqual({ code: 3, stdout: '', stderr: '' })
    expect(Buffer.concat(errors).toString()).toBe('typed\n:1')
  })

  it('stops the command while stdout is not read, although stderr is', async () => {
    const pieces = 64
    const script = `for n in $(seq ${pieces}); do head -c 262144 /dev/zero; echo >&2; read -r _; done`
    const { stdin, stdout, stderr, ended } = attached(script)
    let printed = 0
    stderr.on('data', (chunk: Buffer) => {
      printed += chunk.length
      stdin.write('\n'.repeat(chunk.length))
    })
    for (let before = -1; printed === 0 || printed > before; await sleep(500)) before = printed
    expect(printed).toBeLessThan(pieces / 2)
    stdout.resume()
    expect((await ended).code).toBe(0)
    expect(printed).toBe(pieces)
  })

  it('passes every byte value in both directions', async () => {
    const bytes = Buffer.alloc(MIB, Buffer.from(Array.from({ length: 256 }, (_, byte) => byte)))
    const { stdin, stdout, ended } = attached('exec cat')
    const back = stdout.toArray()
    stdin.end(bytes)
    expect((await ended).code).toBe(0)
    stdout.end()
    expect(Buffer.concat((await back) as Buffer[]).equals(bytes)).toBe(true)
  })
})
