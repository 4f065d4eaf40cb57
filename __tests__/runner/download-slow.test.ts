import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { describe, expect, it } from 'vitest'
import { DOWNLOAD_LIMITS, downloadFile } from '../../src/runner/download.js'
import { type Handler, withTempDir, withServer } from './mirror.fixture.js'

const BODY = Buffer.from('0123456789'.repeat(10_000))

describe('the minimum download speed', () => {
  it.each([
    ['trickles data', 60],
    ['trickles data after a fast start', 5000],
  ])('aborts a download from a server that %s', async (_, first) => {
    const retries: string[] = []
    const drip: Handler = async (_request, response) => {
      response.write(BODY.subarray(0, first))
      for (let i = first; i < BODY.length && !response.destroyed; i++) {
        response.write(BODY.subarray(i, i + 1))
        await sleep(50)
      }
      response.end()
    }
    const limits = { stallMs: 30_000, windowMs: 500, minBytes: 4000, attempts: 2, backoffMs: 1 }
    const error: unknown = await withServer(drip, ({ url }) =>
      withTempDir((dir) =>
        downloadFile(`${url}/file`, join(dir, 'file'), {
          limits,
          onRetry: (sentence) => void retries.push(sentence),
        }).catch((failure: unknown) => failure),
      ),
    )
    expect((error as Error).message).toMatch(
      /^cannot download .*: the download is too slow: \d+ bytes in 500 ms, and at least 4000 are needed \(tried 2 times\); check/,
    )
    expect(retries).toHaveLength(1)
  })

  it('allows a 256 kbit/s link, and limits a release download to an hour', () => {
    const { windowMs, minBytes } = DOWNLOAD_LIMITS
    const slowLink = (256_000 / 8) * (windowMs / 1000)
    expect(minBytes).toBeLessThanOrEqual(slowLink / 4)
    expect((24e6 / minBytes) * windowMs).toBeLessThan(3_600_000)
  })
})
