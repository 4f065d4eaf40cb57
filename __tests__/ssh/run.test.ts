import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import type { HostSession } from '../../src/ssh/host-session.js'
import { failureOf, open, streamed } from './open.js'
import { startServer, type TestServer } from './server.js'

let server: TestServer
let session: HostSession
let tempDir: string
beforeEach(async () => {
  tempDir = mkdtempSync(join(tmpdir(), 'run-'))
  server = await startServer()
  session = await open(server)
})
afterEach(async () => {
  await session.close()
  await server.close()
  rmSync(tempDir, { recursive: true })
})

const asked = (script: string, more: object = {}) => ({
  label: 'try something',
  script,
  timeoutMs: 20_000,
  ...more,
})
const run = (script: string, more?: object) => session.run(asked(script, more))
const stream = (script: string, more?: object) => streamed(session, asked(script, more))

const isAlive = (pid: number): boolean => {
  try {
    return process.kill(pid, 0)
  } catch {
    return false
  }
}

/** Waits until the server has received `count` commands, and the client knows that they have started. */
const started = async (count: number): Promise<void> => {
  while (server.commands.length < count) await sleep(10)
  // The server replies in order.
  await run('true')
}

describe('running a command over SSH', () => {
  it('reads an exit status that arrives together with the reply to the exec request', async () => {
    const quick = await startServer({ instantExit: { label: 'try something', code: 6 } })
    const session = await open(quick)
    const work = { label: 'try something', script: ':', timeoutMs: 20_000 }
    const failure = await failureOf(session.run(work))
    expect(failure.facts.why).toBe('its session ended with exit status 6 and no result')
    await session.close()
    await quick.close()
  })

  it('waits for an exit status that arrives long after the end of the output', async () => {
    const busy = await startServer({ exitDelayMs: 100 })
    const patient = await open(busy)
    const work = { label: 'try something', script: 'echo done; exit 3', timeoutMs: 20_000 }
    await expect(patient.run(work)).resolves.toMatchObject({ code: 3, stdout: 'done\n' })
    await patient.close()
    await busy.close()
  })

  it('returns the exit code, stdout and stderr separately', async () => {
    expect(await run('echo "out $1 $2"; echo err >&2; exit 7', { args: ["it's", '$HOME'] })).toEqual({
      code: 7,
      stdout: "out it's $HOME\n",
      stderr: 'err\n',
    })
  })

  it('closes stdin if no input is given', async () => {
    expect(await run('cat; echo end')).toMatchObject({ code: 0, stdout: 'end\n' })
  })

  const big = Buffer.from(Array.from({ length: 3_000_000 }, (_, index) => index % 251))
  it.each([
    ['text', () => 'grüße\n', 'grüße\n'.length + 2],
    ['bytes', () => new Uint8Array([0, 255, 10]), 3],
    ['a stream', () => Readable.from([Buffer.from('ab'), Buffer.from('c')]), 3],
    ['more than one SSH window', () => big, big.length],
    [
      'a large stream',
      () => Readable.from([big.subarray(0, 1_500_000), big.subarray(1_500_000)]),
      big.length,
    ],
  ])('passes %s to stdin', async (_name, stdin, bytes) => {
    expect(await run('wc -c', { stdin: stdin() })).toMatchObject({ code: 0, stdout: `${bytes}\n` })
  })

  it('succeeds if the command does not read its input', async () => {
    expect(await run('exit 3', { stdin: Readable.from([big]) })).toMatchObject({ code: 3 })
  })

  it('decodes multi-byte characters that are split across chunks', async () => {
    const script = String.raw`printf 'a\303'; sleep 0.1; printf '\274b\n'; printf 'e\303' >&2; sleep 0.1; printf '\274' >&2`
    for (const way of [run, stream])
      expect(await way(script)).toEqual({ code: 0, stdout: 'aüb\n', stderr: 'eü' })
  })

  it.each(['', '\n', 'a', 'a\n\n\n', ':7', 'x:0\n', '.'])('returns the output %j unchanged', async (text) => {
    const script = `printf %s "$1"; printf %s "$1" >&2; exit 9`
    for (const way of [run, stream])
      expect(await way(script, { args: [text] })).toEqual({ code: 9, stdout: text, stderr: text })
  })

  it('times out, reports the outcome as unknown, and lets the host terminate the command', async () => {
    const file = join(tempDir, 'pid')
    const failure = await failureOf(run('echo $$ >"$1"; sleep 60', { timeoutMs: 3000, args: [file] }))
    const pid = Number(readFileSync(file, 'utf8'))
    expect(failure.message).toMatch(/etcd-a \(root@127\.0\.0\.1:\d+\): could not try something/)
    expect(failure.facts.why).toBe('it did not end within 3.0 s')
    expect(failure.facts.state).toContain('not known')
    expect((await run('echo still here')).stdout).toBe('still here\n')
    expect(pid).toBeGreaterThan(1)
    while (isAlive(pid)) await sleep(50)
  })

  it.each(['cut', 'reset'] as const)(
    'rejects all running commands at once when the connection is %s',
    async (how) => {
      const both = [
        failureOf(run('sleep 60')),
        failureOf(run('sleep 60', { stdin: new Readable({ read() {} }) })),
      ]
      await started(3)
      server[how]()
      for (const failure of await Promise.all(both)) {
        expect(failure.message).toMatch(/connection was lost while it ran/)
        expect(failure.facts.state).toContain('not known')
      }
      const later = await failureOf(run('true'))
      expect(later.facts).toMatchObject({ state: 'it was not started' })
    },
  )

  it('survives a connection reset while idle', async () => {
    server.reset()
    while (server.connections() > 0) await sleep(10)
    // The first command may be sent before the client notices the reset.
    await failureOf(run('true'))
    expect((await failureOf(run('true'))).facts.why).toContain('connection is lost')
    await session.close()
  })

  it('never reports a killed command as successful', async () => {
    const failure = await failureOf(run('echo doing it >&2; kill -9 $$'))
    expect(failure.facts.why).toBe('it was killed by SIGKILL')
    const inner = await failureOf(run(`echo doing it >&2; exec sh -c 'kill -9 $$'`))
    expect(inner.facts.why).toMatch(/^it was killed by SIGKILL; the host printed: doing it/)
  })

  it.each([
    ['more than 1 MiB', 'head -c 1048581 /dev/zero | tr "\\0" x', {}, /^it printed more than 1 MiB/],
    ['more than its own limit', 'echo 0123456789abcdef', { maxBytes: 9 }, /^it printed more than 9 bytes/],
    ['endless output', 'yes', {}, /^it printed more than 1 MiB/],
    ['endless error output', 'yes >&2', {}, /^it printed more than 1 MiB/],
  ] as const)('stops a command that prints %s', async (_name, script, more, why) => {
    const failure = await failureOf(run(script, more))
    expect(failure.facts.why).toMatch(why)
    expect(failure.facts.state).toBe('it is not known whether it took effect')
    expect(await run('echo on')).toMatchObject({ stdout: 'on\n' })
  })

  it('accepts output exactly at the limit', async () => {
    const { stdout } = await run('head -c 1048576 /dev/zero | tr "\\0" x')
    expect(stdout).toHaveLength(1 << 20)
  })

  it("does not pass the wrapper shell's memory limit on to the script", async () => {
    expect((await run('ulimit -S -v')).stdout).toBe('unlimited\n')
  })

  it('fails if the input stream fails', async () => {
    const stdin = new Readable({ read() {} })
    const failing = failureOf(run('cat > /dev/null', { stdin }))
    stdin.push('half')
    await started(2)
    stdin.destroy(new Error('disk on fire'))
    expect((await failing).facts.why).toBe('reading its input failed (disk on fire)')
  })

  it('queues commands beyond eight concurrent sessions', async () => {
    const results = await Promise.all(Array.from({ length: 12 }, () => run('sleep 0.3; echo ok')))
    expect(results.map(({ stdout }) => stdout)).toEqual(Array.from({ length: 12 }, () => 'ok\n'))
    // One more session is opened in advance.
    expect(server.mostSessions()).toBe(9)
  })
})
