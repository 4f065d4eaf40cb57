import { join } from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import * as releases from '../../src/etcd/releases/release.js'
import { obtainArchive } from '../../src/runner/archive.js'
import { makeArchive, withTempDir } from './mirror.fixture.js'

it('blames archive-sha256, and not the archive, if the archive is the published one', () =>
  withTempDir(async (dir) => {
    const { path, sha256 } = makeArchive(dir, '3.5.30')
    // No test has a published archive, so the digest of this one is pinned.
    const pinned = vi.spyOn(releases, 'pinnedDigest').mockReturnValue(sha256)
    onTestFinished(() => pinned.mockRestore())
    const archiveSha256 = [{ version: '', arch: '', sha256: 'a'.repeat(64) }]
    const release = { version: '3.5.30', downloadBaseUrl: '', archive: path, archiveSha256 }
    await expect(
      obtainArchive({ release, arch: 'amd64', cacheDir: join(dir, 'cache'), warn: () => {} }),
    ).rejects.toThrow(/^archive-sha256 is not the checksum of etcd 3\.5\.30 .*remove archive-sha256/)
  }))
