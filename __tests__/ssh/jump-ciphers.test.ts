import { randomBytes } from 'node:crypto'
import { expect, it, onTestFinished } from 'vitest'
import { CHACHA } from '../../src/ssh/library.js'
import { open, targetOf } from './open.js'
import { startServer } from './server.js'

it('a command runs through a jump host if both hosts allow only ChaCha20', async () => {
  const [jump, server] = [await startServer({ cipher: CHACHA }), await startServer({ cipher: CHACHA })]
  onTestFinished(jump.close)
  onTestFinished(server.close)
  const knownHosts = `${jump.knownHosts}\n${server.knownHosts}`
  const session = await open(server, { jumps: [targetOf(jump)], knownHosts })
  onTestFinished(session.close)
  const stdin = randomBytes(100_000).toString('hex')
  const { stdout } = await session.run({ label: 'copy the input', script: 'cat', stdin, timeoutMs: 20_000 })
  expect(stdout).toBe(stdin)
})
