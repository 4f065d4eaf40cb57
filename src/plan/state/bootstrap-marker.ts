import type { Desired } from '../../cluster/desired.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { RunSettings } from '../../cluster/request.js'
import { formatVersion, parseVersion } from '../../cluster/version.js'
import { when } from '../findings.js'

/** The prefixes of a marker's lines. The version is informational, and does not identify a bootstrap. */
const TOKEN = 'initial-cluster-token='
const CLUSTER = 'initial-cluster='
const VERSION = 'version='

/** The form of a valid token. Anything else in a marker is not copied into the units of other hosts. */
const PLAIN_TOKEN = /^[A-Za-z0-9][A-Za-z0-9._:-]{0,127}$/

/**
 * Returns the text of the marker that a bootstrap leaves on each host: token, members and version.
 * The marker distinguishes an unfinished bootstrap from a cluster that has lost disks. So it must be on every
 * host before the first member starts, and must be removed as soon as the cluster is healthy.
 */
export const bootstrapMarker = (desired: RunSettings): string =>
  [
    `${TOKEN}${desired.etcd.clusterToken}`,
    membersLine(desired),
    ...when(desired.release.version !== '', `${VERSION}${desired.release.version}`),
    '',
  ].join('\n')

const membersLine = ({ members }: Pick<Desired, 'members'>): string =>
  `${CLUSTER}${members
    .map(({ name, peerUrl }) => `${name}=${peerUrl}`)
    .sort()
    .join(',')}`

export const sameMarker = (a: string, b: string): boolean => withoutVersion(a) === withoutVersion(b)

export const describeMarker = (text: string): string => text.trim().split(/\s+/).join(' ')

/** Returns the etcd version in a bootstrap marker, X.Y.Z; undefined if the marker has none. */
export const versionInMarker = (text: string): string | undefined => {
  const version = parseVersion(restOfLine(text, VERSION) ?? '')
  return version && formatVersion(version)
}

/**
 * Returns the token of an unfinished bootstrap of exactly these members. A marker on a host with data
 * decides; otherwise all markers must agree. Returns undefined if there is no such token.
 */
export const unfinishedBootstrapToken = (
  desired: Pick<Desired, 'members'>,
  hosts: readonly Pick<HostObserved, 'bootstrapMarker' | 'hasMemberData'>[],
): string | undefined => {
  const tokenOf = ({ bootstrapMarker: text = '' }: (typeof hosts)[number]): readonly string[] => {
    const token = trimmedLines(text).includes(membersLine(desired)) ? restOfLine(text, TOKEN) : undefined
    return token === undefined || !PLAIN_TOKEN.test(token) ? [] : [token]
  }
  const [inUse] = hosts.filter(({ hasMemberData }) => hasMemberData).flatMap(tokenOf)
  if (inUse !== undefined) return inUse
  const [token, ...others] = new Set(hosts.flatMap(tokenOf))
  return others.length === 0 ? token : undefined
}

const trimmedLines = (text: string): readonly string[] =>
  text
    .trim()
    .split('\n')
    .map((line) => line.trim())

/** The lines other than the version identify the bootstrap. */
const withoutVersion = (text: string): string =>
  trimmedLines(text)
    .filter((line) => !line.startsWith(VERSION))
    .join('\n')

const restOfLine = (text: string, prefix: string): string | undefined =>
  trimmedLines(text)
    .find((line) => line.startsWith(prefix))
    ?.slice(prefix.length)
