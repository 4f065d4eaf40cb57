import { expect, it, onTestFinished } from 'vitest'
import { openSshKey } from './keys.js'
import { failureOf, open, targetOf } from './open.js'
import { lineFor, startServer, type TestServerOptions, userKey } from './server.js'

const serve = async (options: TestServerOptions) => {
  const server = await startServer(options)
  onTestFinished(() => server.close())
  return server
}

it('an SSH login without a key works, also to a jump host and after a reconnect', async () => {
  const server = await serve({ keyless: true })
  const session = await open(server, { auth: {}, jumps: [targetOf(server)] })
  await session.reconnect?.()
  expect(await session.run({ label: 'x', script: 'echo hi', timeoutMs: 20_000 })).toMatchObject({
    stdout: 'hi\n',
  })
  await session.close()
  expect(server.attempts).toEqual(['none', 'none', 'none'])
})

it('an SSH login without a key verifies the host key first', async () => {
  const server = await serve({ keyless: true })
  const knownHosts = lineFor(`[127.0.0.1]:${server.port}`, openSshKey('ed25519'))
  expect((await failureOf(open(server, { auth: {}, knownHosts }))).facts.why).toContain(
    'host key has changed',
  )
  expect(server.attempts).toEqual([])
})

it("a failed SSH login without a key points to the missing key, not to the server's legal notice", async () => {
  const server = await serve({ banner: 'Authorized uses only.' })
  const { why, next } = (await failureOf(open(server, { auth: {} }))).facts
  expect(why).toMatch(/neither a private key nor an agent to log in with; the server accepts publickey$/)
  expect(next).toMatch(/^set ssh-private-key/)
  expect(server.attempts).toEqual(['none'])
})

it.each([
  ['without', {}],
  ['with', { privateKey: userKey }],
])("a failed SSH login quotes the denial of the server's access policy, %s a key", async (_name, auth) => {
  const banner = 'tailscale: tailnet policy does not permit you to SSH to this node'
  const { why, next } = (await failureOf(open(await serve({ deniesAll: true, banner }), { auth }))).facts
  expect(why).toContain(banner)
  expect(next).toContain('access policy')
})
