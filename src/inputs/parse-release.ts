import type { ArchiveDigest } from '../cluster/desired.js'
import { formatVersion, parseVersion as readVersion } from '../cluster/version.js'
import { RECOMMENDED_VERSION, ARCHITECTURES } from '../etcd/releases/release.js'
import { parseSha256 } from './parse.js'
import { bad, good, type Parsed, type Parser } from './table.js'

const VERSION_EXAMPLE = RECOMMENDED_VERSION

/** Parses `3.6.14` or `v3.6.14` to X.Y.Z. Accepts releases of etcd 3 from 3.4.0 on. */
export const parseVersionInput = (text: string): Parsed<string> => {
  const version = readVersion(text)
  if (version === undefined) {
    return /^v?\d+\.\d+\.\d+[-+]/.test(text)
      ? bad(text, 'is a pre-release or a custom build; only releases X.Y.Z are deployed', VERSION_EXAMPLE)
      : bad(text, 'is not a version: three numbers X.Y.Z, with an optional v prefix', VERSION_EXAMPLE)
  }
  const { major, minor } = version
  if (major < 3 || (major === 3 && minor < 4))
    return bad(text, 'is too old: 3.4.0 or later is needed', VERSION_EXAMPLE)
  if (major > 3) return bad(text, 'is not supported: the major version must be 3', VERSION_EXAMPLE)
  return good(formatVersion(version))
}

const DIGEST_EXAMPLE = `${RECOMMENDED_VERSION}/amd64 ${'0123456789abcdef'.repeat(4)}`

/** A line as `sha256sum` prints it and SHA256SUMS has it: the digest, and the name of the archive. */
const SUMS_LINE = new RegExp(
  String.raw`^(?<digest>[0-9a-f]{64})\s+\*?(?:\S*/)?etcd-v(?<version>\d+\.\d+\.\d+)-linux-(?<arch>${ARCHITECTURES.join('|')})\.tar\.gz$`,
  'i',
)

/** Returns a parser for `DIGEST` (for `version`), `X.Y.Z[/ARCH] DIGEST`, or a line of SHA256SUMS. */
export const archiveDigestParser =
  (version: string): Parser<ArchiveDigest> =>
  (line) => {
    const sumsLine = SUMS_LINE.exec(line)?.groups
    if (sumsLine?.['version'] !== undefined)
      return parseDigestOfBuild(sumsLine['digest'] ?? '', {
        version: sumsLine['version'],
        arch: (sumsLine['arch'] ?? '').toLowerCase(),
      })
    const [build, digest, ...more] = line.split(/\s+/)
    if (digest === undefined) return parseDigestOfBuild(line, { version, arch: '' })
    if (build === undefined || more.length > 0)
      return bad(line, 'is not one release and its digest: X.Y.Z/ARCH DIGEST, one per line', DIGEST_EXAMPLE)
    const [release = '', given = '', ...rest] = build.split('/')
    const arch = given.toLowerCase()
    const parsed = parseVersionInput(release)
    if (!parsed.ok) return parsed
    if (rest.length > 0 || (build.includes('/') && !ARCHITECTURES.some((known) => known === arch)))
      return bad(build, `has no known architecture after the /: ${ARCHITECTURES.join(', ')}`, DIGEST_EXAMPLE)
    return parseDigestOfBuild(digest, { version: parsed.value, arch })
  }

const parseDigestOfBuild = (text: string, build: Omit<ArchiveDigest, 'sha256'>): Parsed<ArchiveDigest> => {
  const parsed = parseSha256(text)
  return parsed.ok ? good({ ...build, sha256: parsed.value }) : parsed
}

/**
 * Returns the releases (`X.Y.Z` or `X.Y.Z/ARCH`) that are listed more than once, even with the same digest.
 */
export const ambiguousReleases = (digests: readonly ArchiveDigest[]): readonly string[] => {
  const names = digests.map(({ version, arch }) => (arch === '' ? version : `${version}/${arch}`))
  return [...new Set(names.filter((name, at) => names.indexOf(name) !== at))]
}
