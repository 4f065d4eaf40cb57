import type { RecordedFacts } from '../plan/record.js'
import { isObjectOrArray, withoutInternalFields } from './publish.js'
import { fromReleasedNames, toReleasedNames } from './released-names.js'

/** The facts from which a plan was made, without secrets. They are enough to make the same plan elsewhere. */
export interface Recorded extends RecordedFacts {
  /** Further facts for `replay`. It is opaque: any release may change its contents. It may be absent. */
  readonly replayData?: ReplayData
}

interface ReplayData {
  readonly version: number
  readonly [name: string]: unknown
}

/** Raise this if an internal field changes its name or meaning, and convert older data in `parseRecorded`. */
const REPLAY_DATA_VERSION = 1

/** Moves the internal fields into `replayData`. Call it after redaction, which depends on a field's path. */
export const recordedJson = (facts: RecordedFacts): Recorded => {
  const whole = toReleasedNames(facts)
  const shown = withoutInternalFields('Recorded', whole)
  return { ...shown, replayData: { version: REPLAY_DATA_VERSION, ...missingFrom(shown, whole) } }
}

/** Moves the internal fields back from `replayData`. Throws if this release cannot read them. */
export const parseRecorded = ({ replayData, ...shown }: Recorded): RecordedFacts => {
  if (!replayData) return withPodsMarked(fromReleasedNames(shown))
  const { version, ...internal } = replayData
  if (version !== REPLAY_DATA_VERSION)
    throw new Error(`its replay data has version ${version}, which needs a newer release of etcd-deploy`)
  return fromReleasedNames(mergeMissing(shown, internal) as RecordedFacts)
}

/** A report without `replayData` has no `isPod`. Its `container` has a fixed beginning for a pod. */
const withPodsMarked = (facts: RecordedFacts): RecordedFacts => {
  const hosts = facts.observed.hosts.map((host) =>
    /^the (?:static pod |container kubepods)/.test(host.container ?? '') ? { ...host, isPod: true } : host,
  )
  return { ...facts, observed: { ...facts.observed, hosts } }
}

/** Returns the fields of `whole` that `part` lacks, with array items by index; undefined if none. */
const missingFrom = (part: unknown, whole: unknown): object | undefined => {
  if (!isObjectOrArray(part) || !isObjectOrArray(whole)) return undefined
  const missing = Object.entries(whole)
    .map(
      ([name, value]) => [name, Object.hasOwn(part, name) ? missingFrom(part[name], value) : value] as const,
    )
    .filter(([, value]) => value !== undefined)
  return missing.length > 0 ? Object.fromEntries(missing) : undefined
}

const mergeMissing = (part: unknown, missing: unknown): unknown => {
  if (!isObjectOrArray(part) || !isObjectOrArray(missing)) return part
  if (Array.isArray(part)) return part.map((item: unknown, index) => mergeMissing(item, missing[index]))
  const known = Object.entries(part).map(
    ([name, value]) => [name, mergeMissing(value, missing[name])] as const,
  )
  return { ...missing, ...Object.fromEntries(known) }
}
