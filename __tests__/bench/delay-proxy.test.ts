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

/**
 * Starts a server that calls `serve` for each connection, and returns a client connected through the proxy.
 */
const behindProxy = async (
  serve: (socket: Socket) => void,
  rttMs = RTT,
  bytesPerMs?: number,
): Promise<Socket> => {
  const server = createServer({ allowHalfOpen: true }, (socket) => {
    socket.on('error', () => undefined)
    serve(socket)
  })
  server.listen(0, '127.0.0.1')
  await once(server, 'listening')
  const target = { host: '127.0.0.1', port: (server.address() as AddressInfo).port }
  const proxy = await delayProxy(target, rttMs, undefined, bytesPerMs)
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

it('the delay proxy adds one round trip to each reply, and one more for connecting', async () => {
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

it('the delay proxy does not limit throughput', async () => {
  const client = await behindProxy((socket) => socket.pipe(socket), 1000)
  // Delayed one after the other, these writes would exceed the test's timeout.
  for (let piece = 0; piece < 300; piece++) {
    client.write('x')
    await sleep(5)
  }
  expect(await read(client, 300)).toHaveLength(300)
})

it('the delay proxy holds back a sender that exceeds its bandwidth', async () => {
  const client = await behindProxy((socket) => socket.pipe(socket), 0, 1000)
  // This is more than the kernel's socket buffers hold.
  client.write(Buffer.alloc(64 << 20))
  await read(client, 1 << 20)
  expect(client.writableLength).toBeGreaterThan(0)
})
