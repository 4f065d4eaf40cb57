import { execFileSync } from 'node:child_process'
import {
  appendFileSync,
  chmodSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import type { DesiredRelease } from '../../src/cluster/desired.js'
import { type Arch, newestPinned } from '../../src/etcd/releases/release.js'
import { findCached, obtainArchive, type ObtainedArchive, withPartialFile } from '../../src/runner/archive.js'
import { type Handler, makeArchive, sha256, withTempDir, withServer } from './mirror.fixture.js'

const LIMITS = { stallMs: 20_000, attempts: 2, backoffMs: 1 }
const RELEASE: DesiredRelease = { version: '9.9.9', downloadBaseUrl: '', archive: '', archiveSha256: [] }

const digest = (sha256: string, version = '', arch = '') => [{ version, arch, sha256 }]

interface Attempt {
  readonly release?: Partial<DesiredRelease>
  /** The mirror's responses by path. Any other path returns 404. */
  readonly files?: Readonly<Record<string, Buffer | string>>
  readonly arch?: Arch | undefined
  readonly cacheDir: string
}

const obtain = ({ release, files = {}, arch = 'amd64', cacheDir }: Attempt) => {
  const warnings: string[] = []
  const lines: string[] = []
  const handler: Handler = ({ url = '' }, response) => {
    const body = files[url]
    if (body === undefined) response.writeHead(404).end()
    else response.end(body)
  }
  return withServer(handler, async ({ url, requests }) => {
    const outcome = await obtainArchive({
      release: { ...RELEASE, downloadBaseUrl: url, ...release },
      arch,
      cacheDir,
      limits: LIMITS,
      warn: (message) => warnings.push(message),
      onProgress: (line) => lines.push(line),
    }).then(
      (archive): { archive: ObtainedArchive | undefined; error: string } => ({ archive, error: '' }),
      (error: unknown) => ({ archive: undefined, error: String(error) }),
    )
    return { ...outcome, warnings, lines, requests: [...requests] }
  })
}

const PATH = '/v9.9.9/etcd-v9.9.9-linux-amd64.tar.gz'
const SUMS = '/v9.9.9/SHA256SUMS'

const everyFile = (dir: string): string[] =>
  existsSync(dir) ? readdirSync(dir, { recursive: true, encoding: 'utf8' }).sort() : []

describe('a release archive from a mirror', () => {
  it('is downloaded once, checked against archive-sha256, then found in the cache', () =>
    withTempDir(async (dir) => {
      const made = makeArchive(dir)
      const cacheDir = join(dir, 'cache')
      const attempt: Attempt = {
        cacheDir,
        files: { [PATH]: made.bytes },
        release: { archiveSha256: digest(made.sha256) },
      }
      const first = await obtain(attempt)
      expect(first.archive).toEqual({
        path: join(cacheDir, made.sha256, made.fileName),
        sha256: made.sha256,
        origin: 'download',
      })
      expect(first.warnings).toEqual([])
      expect(first.lines[0]).toMatch(/^Downloading http:/)
      const second = await obtain(attempt)
      expect(second.archive).toEqual({ ...first.archive, origin: 'cache' })
      expect(second.requests).toEqual([])
      expect(statSync(cacheDir).mode & 0o777).toBe(0o700)
    }))

  it('is downloaded again when the cached one was damaged', () =>
    withTempDir(async (dir) => {
      const made = makeArchive(dir)
      const cacheDir = join(dir, 'cache')
      const attempt: Attempt = {
        cacheDir,
        files: { [PATH]: made.bytes },
        release: { archiveSha256: digest(made.sha256) },
      }
      const { archive } = await obtain(attempt)
      appendFileSync(archive?.path ?? '', 'x')
      const again = await obtain(attempt)
      expect(again.archive).toEqual({ ...archive, origin: 'download' })
      expect(readFileSync(archive?.path ?? '').equals(made.bytes)).toBe(true)
    }))

  it('is checked against SHA256SUMS if no digest is pinned, with a warning that this cannot detect forgery', () =>
    withTempDir(async (dir) => {
      const made = makeArchive(dir)
      const sums = `${'0'.repeat(64)}  other.tar.gz\n${made.sha256}  ${made.fileName}\n`
      const { archive, warnings } = await obtain({
        cacheDir: join(dir, 'cache'),
        files: { [PATH]: made.bytes, [SUMS]: sums },
      })
      expect(archive?.sha256).toBe(made.sha256)
      expect(warnings).toEqual([
        expect.stringMatching(/^No checksum is pinned for etcd 9\.9\.9 .* not a forged release/),
      ])
    }))

  it.each<{
    title: string
    files: (good: Buffer) => Attempt['files']
    release?: Partial<DesiredRelease>
    arch?: Arch
    error: RegExp
  }>([
    {
      title: 'does not match archive-sha256, and both digests are shown',
      files: (good) => ({ [PATH]: Buffer.concat([good, Buffer.from('x')]) }),
      release: { archiveSha256: digest('a'.repeat(64)) },
      error:
        /failed checksum verification: its SHA-256 is [0-9a-f]{64}, expected a{64} \(archive-sha256\); it is not used; check where/,
    },
    {
      title: 'does not match the pinned digest',
      files: (good) => ({ '/v3.6.14/etcd-v3.6.14-linux-amd64.tar.gz': good }),
      release: { version: '3.6.14' },
      error:
        /expected ffe840ff9295808e88cce2794a18a5ac87f12a5203c8314d0bf6aa119b41bac5 \(the checksum pinned for etcd 3\.6\.14 on amd64\)/,
    },
    {
      title: 'does not match SHA256SUMS',
      files: (good) => ({ [PATH]: good, [SUMS]: `${'b'.repeat(64)}  etcd-v9.9.9-linux-amd64.tar.gz\n` }),
      error: /expected b{64} \(http:\/\/127\.0\.0\.1:\d+\/v9\.9\.9\/SHA256SUMS\)/,
    },
    {
      title: 'is a login page',
      files: () => ({ [PATH]: '<!DOCTYPE html><title>Log in</title>' }),
      release: { archiveSha256: digest('a'.repeat(64)) },
      error: /it is a web page, not a \.tar\.gz archive; its SHA-256 is/,
    },
    {
      title: 'does not exist on the mirror',
      files: () => ({}),
      release: { archiveSha256: digest('a'.repeat(64)) },
      error:
        /^Failure: etcd 9\.9\.9 was not found for amd64: .* 404 Not Found; check version and download-base-url/,
    },
    {
      title: 'has no known digest and no SHA256SUMS file',
      files: (good) => ({ [PATH]: good }),
      error:
        /^Failure: etcd 9\.9\.9 was not found: cannot download http\S+SHA256SUMS: the server answers 404 Not Found; check version; if your mirror has no SHA256SUMS, set archive-sha256/,
    },
    {
      title: 'is not listed in SHA256SUMS',
      files: (good) => ({ [PATH]: good, [SUMS]: `${'b'.repeat(64)}  other\n` }),
      error: /no checksum is known for etcd-v9\.9\.9-linux-amd64\.tar\.gz: .*SHA256SUMS does not list it/,
    },
    {
      title: 'is an unknown release, and a known patch for the architecture is suggested',
      files: () => ({}),
      release: { version: '3.5.999' },
      arch: 'arm64',
      error: new RegExp(
        `etcd 3.5.999 was not found: .* check version, or use etcd ${newestPinned('3.5.0', 'arm64')};`,
      ),
    },
  ])('is refused if it $title', ({ files, release, arch, error: expected }) =>
    withTempDir(async (dir) => {
      const cacheDir = join(dir, 'cache')
      const { error, archive } = await obtain({
        cacheDir,
        arch,
        files: files(makeArchive(dir).bytes) ?? {},
        ...(release ? { release } : {}),
      })
      expect(archive).toBeUndefined()
      expect(error).toMatch(expected)
      expect(everyFile(cacheDir)).toEqual([])
    }),
  )
})

describe('a local release archive', () => {
  it.each([
    ['without archive-sha256', false],
    ['even with its archive-sha256', true],
  ])('of another version is refused %s, with the version to set', (_, hasDigest) =>
    withTempDir(async (dir) => {
      const made = makeArchive(dir, '3.5.30')
      const archive = join(dir, 'etcd.tgz')
      renameSync(made.path, archive)
      const release = { version: '3.6.15', archive, archiveSha256: hasDigest ? digest(made.sha256) : [] }
      const { error } = await obtain({ cacheDir: dir, release })
      expect(error).toMatch(
        /etcd\.tgz contains etcd 3\.5\.30, but this run needs 3\.6\.15.*set version to 3\.5\.30/,
      )
      expect(error).not.toContain('archive-sha256')
    }),
  )

  it('for another architecture is refused, with advice to use {arch}', () =>
    withTempDir(async (dir) => {
      const release = { version: '3.6.15', archive: makeArchive(dir, '3.6.15').path }
      const { error } = await obtain({ cacheDir: dir, release, arch: 'arm64' })
      expect(error).toMatch(/is for amd64, but this run needs arm64.*\{arch\}/)
    }))

  it('of another version still supplies etcdctl if archive-sha256 matches', () =>
    withTempDir(async (cacheDir) => {
      const { path, sha256: sum } = makeArchive(cacheDir, '3.5.30')
      const release = { ...RELEASE, archive: path, archiveSha256: digest(sum) }
      const options = { release, arch: 'amd64', cacheDir, warn: () => {}, isForTools: true } as const
      expect(await obtainArchive(options)).toMatchObject({ path })
    }))

  it('is used in place, with {arch} substituted and without a download', () =>
    withTempDir(async (dir) => {
      const made = makeArchive(dir)
      const release = {
        archive: join(dir, 'etcd-v9.9.9-linux-{arch}.tar.gz'),
        archiveSha256: digest(made.sha256),
      }
      const { archive, requests, warnings } = await obtain({ cacheDir: join(dir, 'cache'), release })
      expect(archive).toEqual({ path: made.path, sha256: made.sha256, origin: 'archive' })
      expect(requests).toEqual([])
      expect(warnings).toEqual([])
    }))

  it('is used with a warning if no digest is known', () =>
    withTempDir(async (dir) => {
      const made = makeArchive(dir)
      const { archive, warnings } = await obtain({ cacheDir: dir, release: { archive: made.path } })
      expect(archive?.sha256).toBe(made.sha256)
      expect(warnings).toEqual([expect.stringContaining(made.sha256)])
    }))

  it.each<{ title: string; prepare: (dir: string) => Partial<DesiredRelease>; error: RegExp }>([
    {
      title: 'does not exist',
      prepare: (dir) => ({ archive: join(dir, 'none-{arch}.tar.gz') }),
      error: /archive: there is no file .*none-amd64\.tar\.gz on this machine; give the path/,
    },
    {
      title: 'is a directory',
      prepare: (dir) => ({ archive: dir }),
      error: /there is no file/,
    },
    {
      title: 'is a zip file',
      prepare: (dir) => {
        writeFileSync(join(dir, 'a.zip'), `PK${'x'.repeat(2_000_000)}`)
        return { archive: join(dir, 'a.zip') }
      },
      error:
        /cannot be used: it is not a \.tar\.gz archive; give etcd-v9\.9\.9-linux-amd64\.tar\.gz as it was published/,
    },
    {
      title: 'is too small to be a release',
      prepare: (dir) => {
        execFileSync('tar', ['-czf', join(dir, 'a.tgz'), '-C', '/', 'etc/hostname'])
        return { archive: join(dir, 'a.tgz') }
      },
      error: /it is only \d+ bytes long, too short for an etcd release/,
    },
    {
      title: 'is a custom build of a pinned version without archive-sha256',
      prepare: (dir) => ({ version: '3.5.30', archive: makeArchive(dir, '3.5.30').path }),
      error:
        /\(the checksum pinned for etcd 3\.5\.30 on amd64\); it is not used; .* archive that you built, set archive-sha256 to its checksum/,
    },
  ])('is refused and left unchanged if it $title', ({ prepare, error: expected }) =>
    withTempDir(async (dir) => {
      const release = prepare(dir)
      const before = everyFile(dir)
      const { error } = await obtain({ cacheDir: join(dir, 'cache'), release })
      expect(error).toMatch(expected)
      expect(everyFile(dir)).toEqual(before)
    }),
  )
})

describe('writing to the download cache', () => {
  it('stores a file under its digest only once it is complete', () =>
    withTempDir(async (cacheDir) => {
      const digest = sha256('text')
      const kept = await withPartialFile(cacheDir, async (path, keep) => {
        writeFileSync(path, 'text')
        expect(await findCached(cacheDir, digest, 'file')).toBeUndefined()
        return keep(digest, 'file')
      })
      expect(readFileSync(kept, 'utf8')).toBe('text')
      expect(await findCached(cacheDir, digest, 'file')).toBe(kept)
      expect(readdirSync(cacheDir)).toEqual([digest])
    }))

  it('deletes a file that was not kept, and the files of failed work', () =>
    withTempDir(async (cacheDir) => {
      await withPartialFile(cacheDir, (path) => Promise.resolve(writeFileSync(path, 'text')))
      const failing = withPartialFile(cacheDir, (path) => {
        mkdirSync(path)
        writeFileSync(join(path, 'inside'), 'text')
        return Promise.reject(new Error('no'))
      })
      await expect(failing).rejects.toThrow('no')
      expect(readdirSync(cacheDir)).toEqual([])
    }))

  it('reports that the cache directory cannot be created', () =>
    withTempDir(async (dir) => {
      writeFileSync(join(dir, 'file'), '')
      await expect(withPartialFile(join(dir, 'file', 'cache'), () => Promise.resolve())).rejects.toThrow(
        /cannot create the cache directory .*: ENOTDIR; point RUNNER_TOOL_CACHE/,
      )
    }))
})

it('a cached download that does not match its digest is deleted', () =>
  withTempDir(async (cacheDir) => {
    const digest = sha256('text')
    mkdirSync(join(cacheDir, digest))
    writeFileSync(join(cacheDir, digest, 'file'), 'other')
    chmodSync(join(cacheDir, digest, 'file'), 0o400)
    expect(await findCached(cacheDir, digest, 'file')).toBeUndefined()
    expect(existsSync(join(cacheDir, digest, 'file'))).toBe(false)
  }))
