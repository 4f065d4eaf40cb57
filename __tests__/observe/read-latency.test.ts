import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { Duplex } from 'node:stream'
import { describe, expect, it, onTestFinished } from 'vitest'
import { timePipelined, toTimings } from '../../src/observe/health/pipeline.js'
import { measureReadLatency, watchReadLatency, withStalls } from '../../src/observe/health/read-latency.js'
import { connectToEndpoint } from '../../src/runner/endpoint-connection.js'

describe('computing read latency from pipelined responses', () => {
  it.each([
    ['excludes the network delay', { 102: 1, 104: 1, 107: 1, 109: 1 }, [2, 3, 2], false],
    ['takes the mean of a batch', { 102: 1, 110: 4, 112: 1 }, [2, 2], false],
    ['ignores a first batch', { 150: 25, 152: 1, 154: 1, 156: 1 }, [2, 2, 2], false],
    ['ignores a late final batch', { 102: 1, 108: 3, 300: 20 }, [2], false],
    ['gives an upper bound if all arrive together', { 120: 11 }, [12], true],
    ['gives an upper bound if TCP holds back all but the first', { 102: 1, 200: 10 }, [20], true],
  ])('%s', (_, responsesAt, samples, isUpperBound) => {
    const arrivals = Object.entries(responsesAt).map(([at, responses]) => ({ atMs: Number(at), responses }))
    expect(toTimings(arrivals)).toEqual({ samples, isUpperBound })
  })
})

describe('timing pipelined requests', () => {
  const requests = Array.from({ length: 6 }, () => ({ url: new URL('http://127.0.0.1/') }))
  const silent = (): Duplex => new Duplex({ read: () => {}, write: (_chunk, _encoding, done) => done() })

  it('treats the pieces of one buffer as one batch, wherever they are split', async () => {
    const connection = silent()
    const timed = timePipelined(connection, requests, 5000)
    for (const character of 'HTTP/1.1 200 OK\r\n\r\n'.repeat(6)) connection.push(character)
    expect((await timed).isUpperBound).toBe(true)
  })

  it('rejects if the server is silent or closes the connection', async () => {
    await expect(timePipelined(silent(), requests, 10)).rejects.toThrow('no answer within')
    const connection = silent()
    const timed = timePipelined(connection, requests, 5000)
    connection.destroy()
    await expect(timed).rejects.toThrow('closed')
  })
})

describe('measuring read latency', () => {
  const portWith = async (status: number, isClientPort = false) => {
    const paths: unknown[] = []
    const server = createServer(({ url }, response) => {
      paths.push(url)
      response.writeHead(status).end('ok')
    })
    await once(server.listen(0, '127.0.0.1'), 'listening')
    onTestFinished(() => void server.close())
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
    return { paths, url, isClientPort, connect: () => connectToEndpoint(url, {}) }
  }

  it.each([
    ['3.4.5', false, '/readyz/linearizable_read'],
    ['', false, '/readyz/linearizable_read'],
    ['3.5.9', true, '/readyz/linearizable_read'],
    ['3.5.9', false, '/health?exclude=NOSPACE&exclude=CORRUPT'],
    ['3.6.1', false, '/readyz/linearizable_read'],
  ])('on etcd "%s" (through the client port: %s) requests %s', async (version, isClientPort, path) => {
    const port = await portWith(200, isClientPort)
    expect((await measureReadLatency(port, { version }))?.latencyMs).toBeGreaterThan(0)
    expect(new Set(port.paths)).toEqual(new Set([path]))
  })

  it('keeps the measured latency if a read fails while it watches', async () => {
    const measured = { latencyMs: 3, latencyMethod: 'reads' } as const
    expect(await watchReadLatency(await portWith(503), { version: '3.6.1' }, measured)).toBe(measured)
  })

  it.each([301, 401, 404, 503])('does not count status %i as a read', async (status) => {
    expect(await measureReadLatency(await portWith(status), { version: '3.6.1' })).toBeUndefined()
  })

  it.each([
    [10, 32],
    [400, 5],
    [900, 0],
  ])('after a health check of %i ms, sends %i reads', async (tookMs, reads) => {
    const port = await portWith(200)
    await measureReadLatency(port, { version: '3.6.1', tookMs })
    expect(port.paths).toHaveLength(reads)
  })
})

describe('adding stalled reads to the measured latency', () => {
  const measured = { latencyMs: 3, latencyMethod: 'reads', slowestReadMs: 5 } as const
  /** Returns reads of 3 ms with a network delay of 80 ms. */
  const fast = (length: number): number[] => Array.from({ length }, () => 83)

  it.each([
    ['excludes the network delay from the runner', fast(30), 3, 5],
    ['ignores network jitter', [...fast(10), 150, 160, 170, 170], 3, 5],
    ['reports stalls although most reads are fast', [...fast(20), 780, 790], 700, 710],
    ['keeps one short stall out of the latency', [...fast(27), 380], 3, 300],
  ])('%s', (_, durations, latencyMs, slowestReadMs) => {
    expect(withStalls(measured, durations)).toEqual({ latencyMs, latencyMethod: 'reads', slowestReadMs })
  })

  it('gives an upper bound if no reads were timed before', () => {
    expect(withStalls(undefined, [83, 780, 790])).toMatchObject({ latencyMs: 790, latencyMethod: 'request' })
  })
})
