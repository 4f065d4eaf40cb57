import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { downloadFile } from '../../src/runner/download.js'
import { withTempDir, withServer, type Handler } from './mirror.fixture.js'

const LIMITS = { stallMs: 20_000, attempts: 3, backoffMs: 1 }

describe('download errors and retry messages', () => {
  it("never contain the mirror's user name or password", async () => {
    const { error, retries } = await withServer(
      (_, response) => response.writeHead(500).end(),
      ({ url }) =>
        withTempDir(async (dir) => {
          const retries: string[] = []
          const error: unknown = await downloadFile(
            url.replace('http://', 'http://me:s3cret@'),
            join(dir, 'f'),
            {
              limits: LIMITS,
              onRetry: (sentence) => retries.push(sentence),
            },
          ).catch((thrown: unknown) => thrown)
          return { error, retries }
        }),
    )
    expect(retries).toHaveLength(2)
    expect(String(error) + retries.join('')).not.toMatch(/s3cret|me:/)
  })
})

describe('aborting a download', () => {
  it.each<{ title: string; handler: Handler }>([
    { title: 'before the response', handler: () => undefined },
    { title: 'during the body', handler: (_, response) => response.writeHead(200).write('x') },
    { title: 'between two attempts', handler: (_, response) => response.writeHead(500).end() },
  ])('$title rejects with the abort reason', async ({ handler }) => {
    const control = new AbortController()
    const reason = new Error('cancelled')
    setTimeout(() => control.abort(reason), 50)
    const limits = { ...LIMITS, backoffMs: 20_000 }
    await withServer(handler, ({ url }) =>
      withTempDir(async (dir) => {
        const work = downloadFile(url, join(dir, 'f'), { limits, signal: control.signal })
        await expect(work).rejects.toBe(reason)
      }),
    )
  })
})
