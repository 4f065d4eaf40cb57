import { createHash } from 'node:crypto'
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Transform } from 'node:stream'
import { describe, expect, it } from 'vitest'
import { storeOnRunner } from '../../src/host/snapshot.js'
import { cleanUpAfterMainStep } from '../../src/run/ending/clean-up.js'

const nameOf = (day: number): string => `etcd-c1-2026010${day}T000000Z-rev7.db`
const ABANDONED = [`${nameOf(1)}.part`, `${nameOf(1)}.age.part`]
const OTHERS = [nameOf(2), 'video.part']

const download = (directory: string, day: number, fill: (content: Transform) => void): Promise<string> =>
  storeOnRunner(
    { to: join(directory, nameOf(day)), sha256: createHash('sha256').update('a').digest('hex'), size: 1 },
    (content) => Promise.resolve(fill(content)),
  )

describe.concurrent('partial snapshots of a killed run', () => {
  it.for<readonly [string, (directory: string) => Promise<unknown>]>([
    ['the next download', (directory) => download(directory, 4, (content) => content.end('a')).then(rmSync)],
    [
      'the post step',
      (downloadDir) =>
        cleanUpAfterMainStep(
          { info: () => {}, warning: () => {} },
          { cacheDir: join(downloadDir, 'cache'), tempDir: join(downloadDir, 'temp') },
          { position: '', partialFilePrefix: '', downloadDir, finished: false },
        ),
    ],
  ])('are deleted by %s, which spares a stalled download', async ([, cleanUp], { onTestFinished }) => {
    const directory = mkdtempSync(join(tmpdir(), 'etcd-deploy-download-'))
    onTestFinished(() => rmSync(directory, { recursive: true }))
    let stalled!: Promise<string>
    const content = await new Promise<Transform>(
      (resolve) => void (stalled = download(directory, 3, resolve)),
    )
    for (const name of [...ABANDONED, ...OTHERS]) writeFileSync(join(directory, name), 'secret')

    await cleanUp(directory)
    content.end('a')
    await stalled
    expect(readdirSync(directory).sort()).toEqual([...OTHERS, nameOf(3)].sort())
  })
})
