import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import type { HostSession } from '../../src/ssh/host-session.js'
import { failureOf, open } from './open.js'
import { startServer, type TestServer } from './server.js'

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

const run = (script: string, more: object = {}) =>
  session.run({ label: 'try something', script, timeoutMs: 20_000, ...more })

// ssh2 2.0.0 does not close a channel that was ended with unsent data.
it('the SSH session of a command that timed out without reading its large input is closed', async () => {
  const stdin = Buffer.alloc(8 * 1024 * 1024)
  expect((await failureOf(run('sleep 60', { stdin, timeoutMs: 1000 }))).message).toContain(
    'did not end within',
  )
  await expect.poll(() => server.sessions() - server.idleSessions(), { timeout: 20_000 }).toBe(0)
})

describe('holding a remote command open', () => {
  const hold = (script: string, more: object = {}) =>
    session.hold({ label: 'take the lock', script, timeoutMs: 20_000, ...more })

  it('keeps the command running until it is released', async () => {
    const held = await hold('echo waiting; echo ready; cat > /dev/null; echo bye', { stdin: 'owner\n' })
    let over = false
    void held.ended.then(() => (over = true))
    expect((await run('echo meanwhile')).stdout).toBe('meanwhile\n')
    expect(over).toBe(false)
    await held.release()
    await held.ended
    expect(over).toBe(true)
    await held.release()
  })

  it('counts toward the limit of concurrent sessions', async () => {
    const held = await Promise.all(Array.from({ length: 8 }, () => hold('echo ready; cat')))
    const failure = await failureOf(run('true', { timeoutMs: 200 }))
    expect(failure.facts).toMatchObject({ state: 'it was not started' })
    await held[0]?.release()
    expect((await run('echo ok')).stdout).toBe('ok\n')
  })

  it("reports the command's output if it exits before it is ready", async () => {
    const failure = await failureOf(hold('echo "held by run 17"; echo "since noon" >&2; exit 1'))
    expect(failure.facts.why).toBe('held by run 17; since noon')
  })

  it('does not accept a line that only starts with "ready"', async () => {
    const failure = await failureOf(hold('echo "ready or not"; sleep 60', { timeoutMs: 300 }))
    expect(failure.facts.why).toContain('was not ready within')
  })

  it('ends when the connection is lost', async () => {
    const held = await hold('echo ready; cat')
    server.cut()
    await held.ended
    await held.release()
  })
})
