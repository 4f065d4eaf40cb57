/** Obtains a verified etcd release archive on the runner, and manages the download cache. */
import { createHash, randomUUID } from 'node:crypto'
import { createReadStream } from 'node:fs'
import { open, mkdir, readdir, rename, rm, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { buffer as readAll } from 'node:stream/consumers'
import { pipeline } from 'node:stream/promises'
import { constants, gunzipSync } from 'node:zlib'
import type { DesiredRelease } from '../cluster/desired.js'
import {
  digestInSums,
  newestPinned,
  digestFromInput,
  pinnedDigest,
  publicUrl,
  releaseArchive,
  releaseOfDirectory,
  type Arch,
} from '../etcd/releases/release.js'
import { Failure, errorClause } from '../failure.js'
import { makeDownloadLogger } from '../time/live.js'
import { downloadFile, downloadText, MissingDownload, type DownloadLimits } from './download.js'

/** Computes the SHA-256 of a file, in lower-case hex. */
export const sha256OfFile = async (path: string, signal?: AbortSignal): Promise<string> => {
  const hash = createHash('sha256')
  await pipeline(createReadStream(path, { highWaterMark: 1 << 20 }), hash, signal ? { signal } : {})
  return hash.digest('hex')
}

/** No etcd release is smaller (the oldest have 9 MB), and no error page is larger. */
export const MIN_ARCHIVE_BYTES = 1_000_000

/**
 * Returns why a file cannot be a release archive, based on its first bytes and its size. Returns undefined if
 * it can be one.
 */
export const whyNotArchive = async (path: string): Promise<string | undefined> => {
  const handle = await open(path, 'r')
  try {
    const { size } = await handle.stat()
    const { buffer } = await handle.read(Buffer.alloc(64), 0, 64, 0)
    if (/^\s*<(?:!doctype|html|\?xml)/i.test(buffer.toString('latin1')))
      return 'it is a web page, not a .tar.gz archive'
    if (buffer[0] !== 0x1f || buffer[1] !== 0x8b) return 'it is not a .tar.gz archive'
    if (size < MIN_ARCHIVE_BYTES) return `it is only ${size} bytes long, too short for an etcd release`
    return undefined
  } finally {
    await handle.close()
  }
}

export const archiveDirectory = (cacheDir: string, sha256: string): string => join(cacheDir, sha256)

/** Returns the path of the cached file with this digest, if there is one. A damaged file is removed. */
export const findCached = async (
  cacheDir: string,
  sha256: string,
  fileName: string,
  signal?: AbortSignal,
): Promise<string | undefined> => {
  const path = join(archiveDirectory(cacheDir, sha256), fileName)
  if (!(await stat(path).catch(() => undefined))?.isFile()) return undefined
  if ((await sha256OfFile(path, signal)) === sha256) return path
  await rm(path, { force: true })
  return undefined
}

/** The prefix of all unfinished files in the cache. */
export const PARTIAL_PREFIX = '.partial-'

/** The prefix of this process's unfinished files in the cache. No other process ever uses it. */
export const PROCESS_PARTIAL_PREFIX = `${PARTIAL_PREFIX}${randomUUID()}-`

/**
 * Removes the unfinished files that an exited process left in the cache, and returns their names. `prefix` is
 * the `PROCESS_PARTIAL_PREFIX` of that process. A prefix of any other form removes nothing.
 */
export const removeUnfinishedCacheFiles = async (
  cacheDir: string,
  prefix: string,
): Promise<readonly string[]> => {
  // An empty or shorter prefix would match the files of other processes.
  if (!/^\.partial-[0-9a-f-]{36}-$/.test(prefix)) return []
  const names = (await readdir(cacheDir).catch(() => [])).filter((name) => name.startsWith(prefix))
  for (const name of names) await rm(join(cacheDir, name), { recursive: true, force: true })
  return names
}

export type KeepInCache = (sha256: string, fileName: string, inside?: string) => Promise<string>

/**
 * Runs `work` with a unique temporary path in the cache, and removes that path afterwards. `work` calls
 * `keep` to rename the finished file, at that path or `inside` it, to its final path. A cached file is
 * therefore always complete.
 */
export const withPartialFile = async <T>(
  cacheDir: string,
  work: (path: string, keep: KeepInCache) => Promise<T>,
): Promise<T> => {
  await makeCacheDirectory(cacheDir)
  const path = join(cacheDir, `${PROCESS_PARTIAL_PREFIX}${randomUUID()}`)
  try {
    return await work(path, async (sha256, fileName, inside = '') => {
      const directory = archiveDirectory(cacheDir, sha256)
      await makeCacheDirectory(directory)
      const kept = join(directory, fileName)
      await rename(join(path, inside), kept)
      return kept
    })
  } finally {
    await rm(path, { recursive: true, force: true })
  }
}

const makeCacheDirectory = async (directory: string): Promise<void> => {
  try {
    await mkdir(directory, { recursive: true, mode: 0o700 })
  } catch (cause) {
    throw new Failure({
      what: `cannot create the cache directory ${directory} on this machine`,
      why: (cause as NodeJS.ErrnoException).code ?? String(cause),
      next: 'point RUNNER_TOOL_CACHE or XDG_CACHE_HOME to a directory that this user may write',
      cause,
    })
  }
}

export interface ObtainOptions {
  readonly release: DesiredRelease
  readonly arch: Arch
  /** True if only etcdctl or etcdutl is needed, which may come from any release. */
  readonly isForTools?: true
  /** The cache directory on the runner. It is created if it is missing. */
  readonly cacheDir: string
  /** Receives occasional lines about the download. */
  readonly onProgress?: ((line: string) => void) | undefined
  readonly warn: (message: string) => void
  readonly signal?: AbortSignal | undefined
  readonly limits?: Partial<DownloadLimits> | undefined
}

export interface ObtainedArchive {
  /** The path on the runner. */
  readonly path: string
  /** Lower-case hex. */
  readonly sha256: string
  readonly origin: 'archive' | 'download' | 'cache'
}

/** The digest that an archive must have, and its source. */
interface ExpectedDigest {
  readonly sha256: string
  /** For messages: "the checksum pinned for etcd 3.6.14 on amd64". */
  readonly source: string
}

/**
 * Provides the release archive for one architecture on the runner: from `archive`, the cache or a download.
 * Checks it against `archive-sha256`, else the pinned digest. Without either, warns, and uses a mirror's
 * SHA256SUMS or takes `archive` as it is. Throws Failure.
 */
export const obtainArchive = async (options: ObtainOptions): Promise<ObtainedArchive> =>
  options.release.archive === '' ? obtainFromMirror(options) : verifyLocalArchive(options)

/**
 * Returns the path and digest of the release archive in the input `archive`. Throws Failure if it is missing,
 * is another release or has the wrong digest. Only warns if no digest is known.
 */
const verifyLocalArchive = async ({
  release,
  arch,
  isForTools,
  warn,
  signal,
}: ObtainOptions): Promise<ObtainedArchive> => {
  const path = release.archive.replaceAll('{version}', release.version).replaceAll('{arch}', arch)
  const file = await stat(path).catch(() => undefined)
  if (!file?.isFile()) {
    throw new Failure({
      what: `archive: there is no file ${path} on this machine`,
      next: 'give the path of a release archive; {version} in it stands for X.Y.Z, {arch} for amd64, arm64, ppc64le or s390x',
    })
  }
  const problem = await whyNotArchive(path)
  if (problem) {
    throw new Failure({
      what: `archive: ${path} cannot be used`,
      why: problem,
      next: `give etcd-v${release.version}-linux-${arch}.tar.gz as it was published`,
    })
  }
  const expected = knownDigest(release, arch)
  const sha256 = await sha256OfFile(path, signal)
  if (!isForTools || (expected && sha256 !== expected.sha256))
    await requireRelease(path, release.version, arch)
  if (!expected) {
    warn(
      `The archive ${path} is used as it is: no checksum is known for etcd ${release.version} on ${arch}, so it is unknown whether ` +
        `it is the published one. Its SHA-256 is ${sha256}; set archive-sha256 to that once you have compared it.`,
    )
  } else if (sha256 !== expected.sha256) {
    throw staleDigestFailure(sha256, release, arch) ?? digestFailure(path, sha256, expected)
  }
  return { path, sha256, origin: 'archive' }
}

/**
 * Throws Failure if the archive's directory is named after another release. This precedes the checksum error,
 * whose advice to set `archive-sha256` would only make the run fail later, on the hosts.
 */
const requireRelease = async (path: string, version: string, arch: Arch): Promise<void> => {
  const found = releaseOfDirectory(await firstEntryOf(path))
  if (found && found.version !== version)
    throw new Failure({
      what: `archive: ${path} contains etcd ${found.version}, but this run needs ${version}`,
      next: `to use that release, set version to ${found.version}; otherwise provide the archive of ${version} ({version} in the path stands for each release)`,
    })
  if (found && found.arch !== arch)
    throw new Failure({
      what: `archive: ${path} is for ${found.arch}, but this run needs ${arch}`,
      next: `provide the archive for ${arch} ({arch} in the path stands for each architecture)`,
    })
}

/** A tar file begins with the name of its first entry, in 100 bytes. Empty if that cannot be read. */
const firstEntryOf = async (path: string): Promise<string> => {
  const start = await readAll(createReadStream(path, { end: 4095 }))
  try {
    return gunzipSync(start, { finishFlush: constants.Z_SYNC_FLUSH }).toString('latin1', 0, 100)
  } catch {
    return ''
  }
}

/** Returns the cached archive, or downloads, verifies and caches it. Fetches an unknown digest first. */
const obtainFromMirror = async (options: ObtainOptions): Promise<ObtainedArchive> => {
  const { release, arch, cacheDir, signal, onProgress, limits } = options
  const { fileName, url } = releaseArchive(release.downloadBaseUrl, release.version, arch)
  const expected = knownDigest(release, arch) ?? (await fetchMirrorDigest(options))
  const cached = await findCached(cacheDir, expected.sha256, fileName, signal)
  if (cached !== undefined) return { path: cached, sha256: expected.sha256, origin: 'cache' }
  return withPartialFile(cacheDir, async (partial, keep) => {
    onProgress?.(`Downloading ${publicUrl(url)}`)
    const { sha256 } = await downloadFile(url, partial, {
      limits,
      signal,
      onProgress: onProgress && makeDownloadLogger(fileName, onProgress),
      onRetry: onProgress,
    }).catch((error: unknown) => {
      if (!(error instanceof MissingDownload)) throw error
      throw error.withFacts({
        what: `etcd ${release.version} was not found for ${arch}`,
        why: errorClause(error),
        next: 'check version and download-base-url',
      })
    })
    if (sha256 !== expected.sha256) {
      const problem = await whyNotArchive(partial)
      throw (
        staleDigestFailure(sha256, release, arch) ?? digestFailure(publicUrl(url), sha256, expected, problem)
      )
    }
    return { path: await keep(sha256, fileName), sha256, origin: 'download' as const }
  })
}

const knownDigest = ({ version, archiveSha256 }: DesiredRelease, arch: Arch): ExpectedDigest | undefined => {
  const given = digestFromInput(archiveSha256, version, arch)
  if (given !== undefined) return { sha256: given, source: 'archive-sha256' }
  const pinned = pinnedDigest(version, arch)
  return pinned === undefined
    ? undefined
    : { sha256: pinned, source: `the checksum pinned for etcd ${version} on ${arch}` }
}

/**
 * Fetches an archive's digest from the mirror's SHA256SUMS, and warns that it cannot detect a forgery. Throws
 * Failure if that file cannot be downloaded or does not list the archive.
 */
const fetchMirrorDigest = async ({
  release,
  arch,
  warn,
  ...options
}: ObtainOptions): Promise<ExpectedDigest> => {
  const { fileName, sumsUrl } = releaseArchive(release.downloadBaseUrl, release.version, arch)
  const address = publicUrl(sumsUrl)
  const pinnedVersion = newestPinned(release.version, arch)
  const what = `no checksum is known for ${fileName}`
  const orPinned = pinnedVersion === undefined ? '' : `, or use etcd ${pinnedVersion}`
  const sums = await withPartialFile(options.cacheDir, (partial) =>
    downloadText(sumsUrl, partial, { limits: options.limits, signal: options.signal }),
  ).catch((error: unknown) => {
    if (error instanceof MissingDownload) {
      throw error.withFacts({
        what: `etcd ${release.version} was not found`,
        why: errorClause(error),
        next: `check version${orPinned}; if your mirror has no SHA256SUMS, set archive-sha256`,
      })
    }
    // The user asked for a release, so the message must explain why this file is needed.
    throw error instanceof Failure
      ? error.withFacts({ what, why: `this action has none, and ${errorClause(error)}` })
      : error
  })
  const sha256 = digestInSums(sums, fileName)
  if (sha256 === undefined) {
    const next = `check that etcd ${release.version} exists for ${arch} and set archive-sha256${orPinned}`
    throw new Failure({ what, why: `this action has none, and ${address} does not list it`, next })
  }
  warn(
    `No checksum is pinned for etcd ${release.version} on ${arch}, so ${fileName} is checked against ${address} only. That finds ` +
      'damaged downloads, but not a forged release: anyone who can change the archive there can change that file too. ' +
      `To be sure, set archive-sha256${pinnedVersion === undefined ? '' : `, or use etcd ${pinnedVersion}, whose checksum is known`}.`,
  )
  return { sha256, source: address }
}

/** If the archive is the published one, the input is wrong. It is usually left from another release. */
const staleDigestFailure = (sha256: string, { version }: DesiredRelease, arch: Arch): Failure | undefined =>
  sha256 === pinnedDigest(version, arch)
    ? new Failure({
        what: `archive-sha256 is not the checksum of etcd ${version} for ${arch}`,
        why: 'the archive is the published one, so that checksum may belong to another release',
        next: 'remove archive-sha256, or write its release before the checksum: X.Y.Z DIGEST',
      })
    : undefined

const digestFailure = (what: string, sha256: string, expected: ExpectedDigest, why?: string): Failure =>
  new Failure({
    what: `${what} failed checksum verification`,
    why: `${why === undefined ? '' : `${why}; `}its SHA-256 is ${sha256}, expected ${expected.sha256} (${expected.source})`,
    state: 'it is not used',
    next:
      'check where it comes from; for an archive that you built, set archive-sha256 to its checksum (a checksum ' +
      'is for one release and architecture: write several as lines of X.Y.Z/ARCH DIGEST)',
  })
