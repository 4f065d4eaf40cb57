import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Socket } from 'node:net'
import { PassThrough } from 'node:stream'
import { expect, it, onTestFinished, vi } from 'vitest'
import { failureOf, open } from './open.js'
import { lineFor, startServer } from './server.js'

it('an SSH connection stays open while the host sends data, even if no keepalive gets through', async () => {
  const server = await startServer()
  const clients: Socket[] = []
  const proxy = createServer((client) => {
    const upstream = connect(server.port, '127.0.0.1')
    for (const socket of [client, upstream]) socket.on('error', () => {})
    clients.push(client)
    client.pipe(upstream).pipe(client)
  })
  await once(proxy.listen(0, '127.0.0.1'), 'listening')
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  onTestFinished(async () => {
    vi.useRealTimers()
    for (const client of clients) client.destroy()
    proxy.close()
    await server.close()
  })
  const { port } = proxy.address() as AddressInfo
  const session = await open({
    ...server,
    port,
    knownHosts: lineFor(`[127.0.0.1]:${port}`, server.hostKeys[0]!),
  })
  const stdout = new PassThrough().resume()
  const script = 'for _ in $(seq 1000); do echo; sleep 0.02; done'
  const failure = failureOf(session.run({ label: 'print', script, args: [], stdout, timeoutMs: 60_000 }))
  const printsMore = () => Promise.race([once(stdout, 'data').then(() => true), failure])
  await printsMore()

  // On a slow link, a ping waits behind the megabytes of an upload.
  for (const client of clients) client.unpipe()
  for (let seconds = 0; seconds < 30; seconds += 5) {
    vi.advanceTimersByTime(5000)
    expect(await printsMore()).toBe(true)
  }

  vi.advanceTimersByTime(20_000)
  expect((await failure).message).toContain('no response for 20 s')
})
