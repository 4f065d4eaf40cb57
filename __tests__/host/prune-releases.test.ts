import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { copyFile, mkdir, readdir, rm, symlink, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { pruneReleases } from '../../src/host/release.js'
import { localSession, SHELLS } from './local-session.js'
import { privateDirectory } from './private-directory.js'
import { siteOf } from './site.js'

let tempDir: string
const bin = (): string => join(tempDir, 'bin')
const states = (): string => join(tempDir, 'state')
const left = async (): Promise<readonly string[]> => (await readdir(join(bin(), '.etcd'))).sort()
const prune = (argv: readonly string[], ...keep: readonly string[]) =>
  pruneReleases(siteOf(localSession(argv), { binDir: bin() }), keep, states())

beforeEach(async () => {
  tempDir = privateDirectory('etcd-deploy-store-')
  for (const name of ['v3.4.23-aa', 'v3.5.3-bb', 'v3.5.30-cc', 'v3.6.14-dd', 'v3.7.1-ee', 'replaced']) {
    await mkdir(join(bin(), '.etcd', name), { recursive: true })
    await writeFile(join(bin(), '.etcd', name, 'etcd'), '')
    if (!name.includes('ee')) await writeFile(join(bin(), '.etcd', name, '.manifest'), '')
  }
  await mkdir(join(states(), 'etcd'), { recursive: true })
  await symlink('.etcd/v3.6.14-dd/etcd', join(bin(), 'etcd'))
})
afterEach(() => rm(tempDir, { recursive: true }))

describe.each(SHELLS)('deleting old etcd releases from a host under $name', ({ argv }) => {
  it('keeps requested releases, the linked release and directories that it did not create', async () => {
    expect(await prune(argv, '3.5.30')).toEqual(['v3.4.23-aa', 'v3.5.3-bb'])
    expect(await left()).toEqual(['replaced', 'v3.5.30-cc', 'v3.6.14-dd', 'v3.7.1-ee'])
    expect(await prune(argv, '3.5.30')).toEqual([])
  })

  it('leaves a half-deleted release under a temporary name, which a later deploy deletes', async () => {
    await writeFile(join(tempDir, 'rm'), '#!/bin/sh\ncase $1 in -rf) exit 1 ;; esac\nexec /bin/rm "$@"\n', {
      mode: 0o755,
    })
    const interrupted = localSession(argv, { PATH: `${tempDir}:${process.env['PATH']}` })
    await pruneReleases(siteOf(interrupted, { binDir: bin() }), ['3.5.3', '3.5.30'], states())
    expect((await left()).filter((name) => name.includes('v3.4.23'))).toEqual(['.upload-v3.4.23-aa'])
  })

  it('keeps a release whose binary is running', async () => {
    const binary = join(bin(), '.etcd/v3.4.23-aa/etcd')
    await copyFile('/bin/sleep', binary)
    const child = spawn(binary, ['60'])
    await once(child, 'spawn')
    try {
      expect(await prune(argv)).toEqual(['v3.5.3-bb', 'v3.5.30-cc'])
    } finally {
      child.kill()
    }
  })

  it.each(['previous', 'next'])(
    'deletes nothing while a member on the host has a pending change in %s',
    async (pending) => {
      await mkdir(join(states(), 'other', pending), { recursive: true })
      expect(await prune(argv)).toEqual([])
      expect(await left()).toHaveLength(6)
    },
  )

  it('does nothing if the host has no release directory', async () => {
    await rm(bin(), { recursive: true })
    expect(await prune(argv)).toEqual([])
  })
})
