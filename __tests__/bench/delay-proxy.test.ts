import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Socket } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterEach, expect, it } from 'vitest'
import { delayProxy } from '../../bench/delay-proxy.js'

const RTT = 60
const closing: (() => unknown)[] = []
afterEach(async () => {
  for (const close of closing.splice(0).reverse()) await close()
})

/** A server that does `serve` with each connection, behind a proxy, and a client that is connected to it. */
const behindProxy = async (serve: (socket: Socket) => void, rttMs = RTT): Promise<Socket> => {
  const server = createServer({ allowHalfOpen: true }, (socket) => {
    socket.on('error', () => undefined)
    serve(socket)
  })
  server.listen(0, '127.0.0.1')
  await once(server, 'listening')
  const proxy = await delayProxy({ host: '127.0.0.1', port: (server.address() as AddressInfo).port }, rttMs)
  const client = connect({ host: '127.0.0.1', port: proxy.port, allowHalfOpen: true, noDelay: true })
  await once(client, 'connect')
  closing.push(
    () => server.close(),
    () => proxy.close(),
    () => client.destroy(),
  )
  return client
}

const read = async (socket: Socket, length: number): Promise<Buffer> => {
  const pieces: Buffer[] = []
  for await (const piece of socket.iterator({ destroyOnReturn: false }) as AsyncIterable<Buffer>) {
    pieces.push(piece)
    if (Buffer.concat(pieces).length >= length) break
  }
  return Buffer.concat(pieces)
}

it('lets an answer come a round trip after its question, and the first one after another round trip for the connection', async () => {
  const started = performance.now()
  const client = await behindProxy((socket) => socket.pipe(socket))
  client.write('one')
  expect((await read(client, 3)).toString()).toBe('one')
  expect(performance.now() - started).toBeGreaterThanOrEqual(2 * RTT)
  const asked = performance.now()
  client.write('two')
  expect((await read(client, 3)).toString()).toBe('two')
  expect(performance.now() - asked).toBeGreaterThanOrEqual(RTT)
})

it('has many pieces under way at once: a delay is no limit to how much goes through', async () => {
  const client = await behindProxy((socket) => socket.pipe(socket), 1000)
  // One after the other they would take far longer than a test may.
  for (let piece = 0; piece < 300; piece++) {
    client.write('x')
    await sleep(5)
  }
  expect(await read(client, 300)).toHaveLength(300)
})
