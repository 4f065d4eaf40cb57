import type { ArchiveDigest } from '../../cluster/desired.js'
import { minorOf } from '../../cluster/version.js'
import { Failure } from '../../failure.js'
import digests from './release-digests.json'

/** Architectures etcd publishes for Linux, by its own names. */
export type Arch = 'amd64' | 'arm64' | 'ppc64le' | 's390x'

/** All architectures, in etcd's own order (etcd scripts/build-release.sh). */
export const ARCHITECTURES: readonly Arch[] = ['amd64', 'arm64', 'ppc64le', 's390x']

const ARCH_OF_MACHINE: ReadonlyMap<string, Arch> = new Map([
  ['x86_64', 'amd64'],
  ['aarch64', 'arm64'],
  ['ppc64le', 'ppc64le'],
  ['s390x', 's390x'],
])

/**
 * Maps the output of `uname -m` to etcd's architecture. Throws Failure, naming the host `where`, if etcd
 * publishes no binaries for it.
 */
export const archOfMachine = (machine: string, where?: string): Arch => {
  const arch = ARCH_OF_MACHINE.get(machine)
  if (arch) return arch
  throw new Failure({
    what: `no etcd release for the machine type ${machine === '' ? '(unknown)' : machine}`,
    where,
    why: `etcd publishes Linux binaries only for ${[...ARCH_OF_MACHINE.keys()].join(', ')}`,
    next: 'use a host of one of these types',
  })
}

/** The names and URLs of a release archive (etcd scripts/build-binary.sh). */
export interface ReleaseArchive {
  /** `etcd-v3.6.14-linux-amd64.tar.gz`. */
  readonly fileName: string
  /** The one directory in it. */
  readonly directory: string
  readonly url: string
  /** The mirror's list of digests for this version. */
  readonly sumsUrl: string
}

/** Returns the names and URLs of the archive of release X.Y.Z. `baseUrl` has no trailing slash. */
export const releaseArchive = (baseUrl: string, version: string, arch: Arch): ReleaseArchive => {
  const folder = `etcd-v${version}-linux-${arch}`
  const fileName = `${folder}.tar.gz`
  return {
    fileName,
    directory: folder,
    url: `${baseUrl}/v${version}/${fileName}`,
    sumsUrl: `${baseUrl}/v${version}/SHA256SUMS`,
  }
}

/** Returns a URL without its user and password. */
export const publicUrl = (url: string): string => url.replace(/^([a-z]+:\/\/)[^/@]*@/i, '$1')

/** Returns the version and architecture in the name of an archive's directory, if it has etcd's form. */
export const releaseOfDirectory = (
  name: string,
): { readonly version: string; readonly arch: Arch } | undefined => {
  const [, version, given] = /^(?:\.\/)?etcd-v(\d+\.\d+\.\d+)-linux-(\w+)\//.exec(name) ?? []
  const arch = ARCHITECTURES.find((known) => known === given)
  return version === undefined || arch === undefined ? undefined : { version, arch }
}

/** Returns the first SHA-256 in `archive-sha256` that applies to an archive. */
export const digestFromInput = (
  given: readonly ArchiveDigest[],
  version: string,
  arch: Arch,
): string | undefined =>
  given.find((digest) => ['', version].includes(digest.version) && ['', arch].includes(digest.arch))?.sha256

/** Returns the SHA-256 (lower-case hex) of an official archive, or undefined if none is pinned. */
export const pinnedDigest = (version: string, arch: Arch): string | undefined =>
  Object.hasOwn(PINNED, version) ? PINNED[version]?.[arch] : undefined

/** The known digests by release, newest first, and by architecture. */
const PINNED: Readonly<Record<string, Readonly<Record<string, string>>>> = digests.sha256

/** Returns the newest release of the same minor that has a known digest for this architecture, if any. */
export const newestPinned = (version: string, arch: Arch): string | undefined =>
  Object.keys(PINNED).find(
    (release) => minorOf(release) === minorOf(version) && pinnedDigest(release, arch) !== undefined,
  )

/** Looks up the digest of a file in a SHA256SUMS text (`<64 hex>  <file>` or `<64 hex> *<file>`). */
export const digestInSums = (sums: string, fileName: string): string | undefined => {
  for (const line of sums.split(/\r?\n/)) {
    const match = /^([0-9a-fA-F]{64}) [ *](?:\.\/)?(.+)$/.exec(line.trimEnd())
    if (match?.[2] === fileName) return match[1]?.toLowerCase()
  }
  return undefined
}

/**
 * The release for a new cluster if `version` is not set: the best patch of a minor that other projects have
 * run for a while. An existing cluster is never upgraded to it unasked, so a newer etcd-deploy may raise it.
 */
export const RECOMMENDED_VERSION = '3.6.18'
