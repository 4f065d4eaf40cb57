import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { mkdirSync, readdirSync, readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { activateRelease, type ReleaseArchive, uploadArchive } from '../../src/host/release.js'
import { SHELLS, SYNC } from './local-session.js'
import { sandbox } from './sandbox.js'

// slow/host-release.test.ts uploads real releases.
describe.skipIf(process.getuid?.() !== 0).each(SHELLS)('a release archive under $name', ({ argv }) => {
  const packed = (tools: readonly string[]) => {
    const { site, put, path, stub } = sandbox(argv)
    for (const tool of tools) put(`release/${tool}`, '#!/bin/sh\necho etcd Version: 3.5.30\n', 0o755)
    mkdirSync(path('bin'))
    execFileSync('tar', ['-czf', 'release.tar.gz', 'release'], { cwd: path('') })
    const bytes = readFileSync(path('release.tar.gz'))
    const release: ReleaseArchive = {
      archive: path('release.tar.gz'),
      binDir: path('bin'),
      version: '3.5.30',
      sha256: createHash('sha256').update(bytes).digest('hex'),
      size: bytes.length,
      arch: 'amd64',
      timeoutMs: 30_000,
    }
    return { site, path, stub, release }
  }

  it.each([
    ['has another checksum', ['etcd', 'etcdctl'], { sha256: 'ab'.repeat(32) }, 'is not the one asked for'],
    ['holds another version', ['etcd', 'etcdctl'], { version: '3.5.33' }, 'contains another version'],
    ['lacks etcdctl', ['etcd'], {}, 'does not contain etcdctl'],
  ])('is neither kept nor activated if it %s', async (_, tools, change, why) => {
    const { site, path, release } = packed(tools)
    await expect(uploadArchive(site, { ...release, ...change })).rejects.toThrow(why)
    await expect(activateRelease(site, { ...release, ...change })).rejects.toThrow('is not there')
    expect(readdirSync(path('bin'), { recursive: true })).toEqual(['.etcd'])
  })

  it('is synced while it is unpacked, and is not kept if that fails', async () => {
    const { site, path, stub, release } = packed(['etcd', 'etcdctl'])
    stub(
      'tar',
      `/bin/tar "$@" && timeout 10 sh -c 'until [ -e ${path('synced')} ]; do sleep 0.02; done'; true`,
    )
    // Like Linux, it reports a write error only once.
    stub(
      SYNC,
      `case $* in */release/etcd*) touch ${path('synced')}; echo 'Input/output error' >&2; exit 1 ;; esac`,
    )
    await expect(uploadArchive(site, release)).rejects.toThrow('Input/output error')
    expect(readdirSync(path('bin'), { recursive: true })).toEqual(['.etcd'])
  })

  it.each(['etcdctl', 'etcdutl'])('does not switch etcd before %s', async (tool) => {
    const { site, path, stub, release } = packed(['etcd', 'etcdctl', 'etcdutl'])
    await uploadArchive(site, release)
    stub('mv', `case $* in *' ${tool}') echo 'cannot rename' >&2; exit 1 ;; esac; exec /bin/mv "$@"`)
    await expect(activateRelease(site, release)).rejects.toThrow('cannot rename')
    expect(readdirSync(path('bin'))).not.toContain('etcd')
  })
})
