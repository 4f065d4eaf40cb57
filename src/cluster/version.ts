/** An etcd release: X.Y.Z, no pre-releases. */
import { groupBy } from './group-by.js'

export interface Version {
  readonly major: number
  readonly minor: number
  readonly patch: number
}

/** Parses `3.6.14` or `v3.6.14`. Returns undefined if the text is not a release version. */
export const parseVersion = (text: string): Version | undefined => {
  const match = /^v?(0|[1-9]\d{0,5})\.(0|[1-9]\d{0,5})\.(0|[1-9]\d{0,5})$/.exec(text)
  if (!match) return undefined
  return { major: Number(match[1]), minor: Number(match[2]), patch: Number(match[3]) }
}

export const formatVersion = ({ major, minor, patch }: Version): string => `${major}.${minor}.${patch}`

/** Returns `3.6` for `3.6.14`, or an empty string if the text is not a release version. */
export const minorOf = (text: string): string => {
  const version = parseVersion(text)
  return version ? `${version.major}.${version.minor}` : ''
}

/** Compares two versions: negative if `a` is older than `b`, zero if equal, positive if newer. */
export const compareVersions = (a: Version, b: Version): number =>
  a.major - b.major || a.minor - b.minor || a.patch - b.patch

/** Checks whether `to` is older than any of these releases. Ignores texts that are not versions. */
export const isDowngrade = (from: readonly string[], to: string): boolean => {
  const target = parseVersion(to)
  return from.map(parseVersion).some((version) => version && target && compareVersions(target, version) < 0)
}

/** Compares versions without their patch: negative if `a` is older. An invalid text counts as the oldest. */
export const compareMinors = (a: string, b: string): number => {
  const [left, right] = [a, b].map((text) => parseVersion(text) ?? { major: 0, minor: 0 })
  return left!.major - right!.major || left!.minor - right!.minor
}

/** A new cluster has the version 3.0 until all its members have reported theirs (api/version/version.go). */
export const isNegotiatedVersion = (clusterVersion: string): boolean =>
  compareMinors(clusterVersion, '3.0.0') > 0

/** Returns the minor (X.Y) of a cluster's or storage's version if that is below a member's own release. */
export const minorIfBelow = (version: string, release: string): string | undefined =>
  version !== '' && compareMinors(version, release) < 0 ? minorOf(version) : undefined

/** Returns a clause that lists which members run which version; undefined if all run the same. */
export const describeMixedVersions = (
  members: readonly { readonly member: string; readonly version: string }[],
): string | undefined => {
  const groups = groupBy(
    members.filter(({ version }) => version !== ''),
    ({ version }) => version,
  ).map(
    (group) =>
      `${group.map(({ member }) => member).join(', ')} ${group.length === 1 ? 'runs' : 'run'} ${group[0].version}`,
  )
  return groups.length < 2 ? undefined : `an upgrade is staged or unfinished (${groups.join('; ')})`
}

/** Returns the oldest of several versions. If none is valid, returns the first text that is not empty. */
export const lowestVersion = (texts: readonly string[]): string => {
  const versions = texts.map(parseVersion).filter((version) => version !== undefined)
  const lowest = versions.sort(compareVersions)[0]
  return lowest ? formatVersion(lowest) : (texts.find((text) => text !== '') ?? '')
}

/** Returns the newest of several versions; undefined if none is valid. */
export const highestVersion = (versions: readonly (string | undefined)[]): string | undefined => {
  const known = versions.map((text) => parseVersion(text ?? '')).filter((version) => version !== undefined)
  const last = known.sort(compareVersions).at(-1)
  return last && formatVersion(last)
}
