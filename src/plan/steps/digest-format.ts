/*
 * A digest is 64 hexadecimal digits, because workflows match that format. Only `work` decides whether a plan
 * is approved. The other parts limit its deletions, or explain a refusal.
 */
import { sha256 } from '../differences/text-diff.js'

/** The parts in order, with their numbers of digits. A checksum fills the remaining four. */
const WIDTHS = {
  work: 40, // The plan without its deletions.
  /** The number of snapshots that the plan deletes. Every other part is the start of a hash. */
  snapshots: 3,
  oldData: 5, // The old data directories that the plan deletes.
  release: 3, // The version of etcd-deploy.
  version: 3, // The input `version`, which is etcd's.
  hosts: 3,
  otherInputs: 3,
} as const

const LENGTH = 64

export type DigestParts = Readonly<Record<keyof typeof WIDTHS, string>>

const NAMES = Object.keys(WIDTHS) as readonly (keyof DigestParts)[]

/** The most deletions that `snapshots` can express. */
export const MAX_SNAPSHOTS = 16 ** WIDTHS.snapshots - 1

/** Shortens a hash, or pads a number, to the width of its part. */
export const toDigestPart = (name: keyof DigestParts, hex: string): string =>
  hex.slice(0, WIDTHS[name]).padStart(WIDTHS[name], '0')

export const formatDigest = (parts: DigestParts): string => {
  const text = NAMES.map((name) => toDigestPart(name, parts[name])).join('')
  return (text + sha256(text)).slice(0, LENGTH)
}

/** Returns undefined if the checksum does not match, as in a mistyped digest. */
export const parseDigest = (digest: string): DigestParts | undefined => {
  let end = 0
  const parts = Object.fromEntries(
    NAMES.map((name) => [name, digest.slice(end, (end += WIDTHS[name]))]),
  ) as DigestParts
  return formatDigest(parts) === digest ? parts : undefined
}
