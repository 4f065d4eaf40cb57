import { once } from 'node:events'
import { createServer } from 'node:https'
import type { AddressInfo } from 'node:net'
import { expect, onTestFinished, test, vi } from 'vitest'
import { startSampler } from '../e2e/support/sampler.js'
import { makeCa } from '../pki/openssl.js'

const STATUS = { header: { cluster_id: '1', member_id: '2', revision: '3' }, version: '3.6.14' }
const HOUR_MS = 3_600_000

test("the tests' status sampler retries a member that is down without waiting for the usual interval", async () => {
  const { certPem: cert, keyPem: key } = makeCa({ extensions: ['subjectAltName=IP:127.0.0.1'] })
  let asked = 0
  const server = createServer({ cert, key, keepAliveTimeout: 0 }, (request, response) => {
    if (++asked <= 2) request.socket.destroy()
    else response.end(JSON.stringify(STATUS))
  }).listen(0, '127.0.0.1')
  onTestFinished(() => void server.close())
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo

  const sampler = startSampler(['127.0.0.1'], { ca: cert, cert, key }, { everyMs: HOUR_MS, port })
  await vi.waitUntil(() => asked === 3, { timeout: 20_000 })
  const [samples = []] = await sampler.stop()
  expect(samples.map(({ said }) => said?.id)).toEqual([undefined, undefined, '2'])
})
