import { chmodSync, mkdirSync, rmSync, statSync } from 'node:fs'
import { dirname } from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import { holdLock, lockFilePath } from '../../src/host/lock.js'
import { localSession, SHELLS } from '../host/local-session.js'
import { privateDirectory } from '../host/private-directory.js'
import { processOf } from '../host/unprivileged-user.js'

const info = { run: 'https://ci/run/7', actor: 'octocat', since: '2026-11-23T08:00:00Z' }

const modeOf = (path: string): string => (statSync(path).mode & 0o777).toString(8)

// Starting processes as another user needs root.
describe.skipIf(process.getuid?.() !== 0).each(SHELLS)('the host lock, using $name', ({ argv }) => {
  test.each([
    ['is new', false],
    ['was world-readable', true],
  ])('cannot be opened by other users if its directory %s', async (_, exists) => {
    const directory = privateDirectory('locks-')
    onTestFinished(() => rmSync(directory, { recursive: true }))
    chmodSync(directory, 0o755)
    const file = lockFilePath('etcd', directory)
    if (exists) mkdirSync(dirname(file), { mode: 0o755 })

    const lock = await holdLock(localSession(argv), { serviceName: 'etcd', info, directory })
    onTestFinished(() => lock.release())
    expect([dirname(file), file].map(modeOf)).toEqual(['700', '600'])
    await expect(processOf(`exec 9<'${file}'`)).rejects.toThrow(/ended/)
  })
})
