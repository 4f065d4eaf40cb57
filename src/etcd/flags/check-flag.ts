/**
 * Decides whether an etcd release accepts a flag. There are two tables: flag-table.json is generated from
 * etcd's binaries, and `FLAG_CATALOGUE` is written by hand, with replacements and rules for risky values.
 * - `whyFlagNotInTable` checks only whether flag-table.json has the flag for that minor version.
 * - `explainUnknownFlag` uses both tables to find a flag that was removed, or is added later. `unknownFlags`
 *   formats its results for a list of flags.
 * - `whyFlagUnknown` tries `explainUnknownFlag` and then `whyFlagNotInTable`, and returns one clause.
 */
import type { EtcdFlag } from '../../cluster/desired.js'
import { compareVersions, minorOf, parseVersion } from '../../cluster/version.js'
import { flagForVariable } from '../settings/environment.js'
import { FLAG_CATALOGUE, type FlagRule, matchingRules } from './catalogue.js'
import table from './flag-table.json'

/** For each flag and minor version, the first release that has it, from `script/generate flags`. */
const FLAGS: Readonly<Record<string, Readonly<Record<string, string>>>> = table.flags

/** Every flag of every release in the generated table. */
export const KNOWN_FLAGS: readonly string[] = Object.keys(FLAGS)

/** The releases whose binaries the table was generated from, oldest first. */
export const KNOWN_RELEASES: readonly string[] = table.releases

const KNOWN_MINORS: readonly string[] = [...new Set(KNOWN_RELEASES.map(minorOf))]

const minorsWith = (name: string): readonly string[] =>
  Object.hasOwn(FLAGS, name) ? Object.keys(FLAGS[name] ?? {}) : []

/** Returns the first minor (X.Y) that has a flag; undefined if flag-table.json does not know the flag. */
export const firstMinorWith = (name: string): string | undefined => minorsWith(name)[0]

/** The removal of a flag. An unknown flag makes etcd exit with 2 (server/etcdmain/config.go parse). */
export interface FlagRemoval {
  /** The first minor without the flag. */
  readonly since: string
  /** Set if only this value was removed. */
  readonly value?: string
  /** The replacement, or empty if there is none. */
  readonly instead: string
}

const EXPERIMENTAL = 'experimental-'

/** This minor has no `--experimental-*` flag at all, including those that the table does not list. */
const EXPERIMENTAL_REMOVED_IN = '3.7'

/** Returns when etcd removed a flag, or one of its values, and what replaces it. Undefined if it did not. */
export const findRemoval = (name: string): FlagRemoval | undefined => {
  const { removed, instead } = FLAG_CATALOGUE.get(name) ?? {}
  if (removed !== undefined) return { ...removed, instead: instead ?? '' }
  const last = minorsWith(name).at(-1)
  const removedIn = last && KNOWN_MINORS[KNOWN_MINORS.indexOf(last) + 1]
  if (name.startsWith(EXPERIMENTAL) && (removedIn === undefined || removedIn === EXPERIMENTAL_REMOVED_IN)) {
    return { since: EXPERIMENTAL_REMOVED_IN, instead: instead ?? `--${name.slice(EXPERIMENTAL.length)}` }
  }
  return removedIn === undefined ? undefined : { since: removedIn, instead: instead ?? '' }
}

/** Like `findRemoval`, but the removal of a single value applies only if the flag has that value. */
const removalFor = ({ name, value }: EtcdFlag): FlagRemoval | undefined => {
  const removal = findRemoval(name)
  return removal?.value === undefined || removal.value === value ? removal : undefined
}

/**
 * Returns a clause if flag-table.json shows that a release lacks a flag: "is not a flag of etcd 3.5 (it
 * exists in 3.6, 3.7)". Undefined for a patch that is newer than the table, because patches may add flags.
 */
export const whyFlagNotInTable = (version: string, name: string): string | undefined => {
  const minor = minorOf(version)
  const minors = minorsWith(name)
  if (minors.includes(minor) || isNewerThanTable(version)) return undefined
  return minors.length === 0
    ? `is not a flag of etcd ${minor}, nor of any other minor that this action knows`
    : `is not a flag of etcd ${minor} (it exists in ${minors.join(', ')})`
}

/** Checks whether the table has neither this release nor a later patch of its minor. */
export const isNewerThanTable = (version: string): boolean =>
  KNOWN_RELEASES.every((release) => minorOf(release) !== minorOf(version) || isOlderRelease(release, version))

/** Checks whether release `one` is older than `other`. False if either is not a version. */
export const isOlderRelease = (one: string, other: string): boolean => {
  const [a, b] = [parseVersion(one), parseVersion(other)]
  return a !== undefined && b !== undefined && compareVersions(a, b) < 0
}

/** A flag that a release does not accept. */
export interface UnknownFlag {
  /** The flag for a message: `--debug`, or `--logger=capnslog` if only that value is unknown. */
  readonly flag: string
  /** The reason: "removed in 3.5" or "it was added in 3.6". */
  readonly why: string
  /** What to do about a removed flag, as a clause. Empty if the flag was not removed, but is added later. */
  readonly removalAdvice: string
}

/**
 * Explains why a release rejects a flag: the flag was removed, or comes only with a later minor. Otherwise
 * returns undefined, which does not guarantee that the release accepts the flag. The binary itself is tried
 * before a member is stopped.
 */
export const explainUnknownFlag = (version: string, flag: EtcdFlag): UnknownFlag | undefined => {
  const removal = removalFor(flag)
  if (removal !== undefined && !isBeforeMinor(version, removal.since)) {
    return {
      flag: `--${flag.name}${removal.value === undefined ? '' : `=${removal.value}`}`,
      why: `removed in ${removal.since}`,
      removalAdvice: removal.instead === '' ? 'leave it out' : `use ${removal.instead}`,
    }
  }
  // Only a flag that is known never to be backported is certain to be missing from every older minor.
  const addedIn = FLAG_CATALOGUE.get(flag.name)?.neverBackported && firstMinorWith(flag.name)
  return addedIn !== undefined && isBeforeMinor(version, addedIn)
    ? { flag: `--${flag.name}`, why: `it was added in ${addedIn}`, removalAdvice: '' }
    : undefined
}

/** Returns a clause for each flag that `explainUnknownFlag` finds: "does not know --enable-v2 (...)". */
export const unknownFlags = (version: string, flags: readonly EtcdFlag[]): readonly string[] =>
  flags.flatMap((given) => {
    const unknown = explainUnknownFlag(version, given)
    if (unknown === undefined) return []
    const { flag, why, removalAdvice } = unknown
    return [`does not know ${flag} ${removalAdvice === '' ? `yet (${why})` : `(${why}): ${removalAdvice}`}`]
  })

const isBeforeMinor = (version: string, minor: string): boolean => {
  const [a, b] = [parseVersion(`${minorOf(version)}.0`), parseVersion(`${minor}.0`)]
  return a !== undefined && b !== undefined && compareVersions(a, b) < 0
}

/** The objection to a flag, and whether it stops the run (see FlagRule). */
export interface FlagCheck {
  readonly verdict: FlagRule['verdict']
  /** `--flag`, with its value if the objection depends on the value. */
  readonly flag: string
  /** The reason, as a clause that follows the flag in a message. */
  readonly clause: string
  readonly fix?: string
}

/**
 * Returns the most serious objection to a flag in `etcd-args`, or undefined if there is none. `version` is
 * the release that will run the flag; an empty one skips the check that the release knows the flag.
 * `allFlags` is all of `etcd-args`.
 */
export const checkFlag = (
  version: string,
  flag: EtcdFlag,
  allFlags: readonly EtcdFlag[] = [],
): FlagCheck | undefined => {
  const owner = FLAG_CATALOGUE.get(flag.name)?.owningInputs
  const objection = (verdict: FlagRule['verdict'], clause: string): FlagCheck => ({
    verdict,
    clause,
    flag: `--${flag.name}`,
  })
  if (owner !== undefined) return objection('refused', describeOwningInputs(owner))
  const rules = matchingRules(flag, allFlags)
  const worst = rules.find(({ verdict }) => verdict === 'refused') ?? rules[0]
  if (worst?.verdict === 'refused') return checkFromRule(worst, flag)
  const whyUnknown = version === '' ? undefined : whyFlagUnknown(version, flag)
  if (whyUnknown !== undefined) return objection('refused', whyUnknown)
  if (worst !== undefined) return checkFromRule(worst, flag)
  const futureRemoval = removalFor(flag)
  return futureRemoval === undefined || !acceptsReplacement(version, futureRemoval.instead)
    ? undefined
    : objection('warned', `was removed in ${futureRemoval.since}: use ${futureRemoval.instead} instead`)
}

const checkFromRule = (
  { verdict, clause, fix, appliesTo }: FlagRule,
  { name, value }: EtcdFlag,
): FlagCheck => ({
  verdict,
  clause,
  ...(fix !== undefined && { fix }),
  flag: appliesTo === undefined ? `--${name}` : `--${name}=${value}`,
})

const describeOwningInputs = (owner: string): string =>
  `is set by the input${owner.includes(' and ') ? 's' : ''} ${owner}; set it there`

/** Returns a clause, with advice, if a release is known not to accept a flag. Otherwise undefined. */
export const whyFlagUnknown = (version: string, flag: EtcdFlag): string | undefined => {
  const unknown = explainUnknownFlag(version, flag)
  if (unknown !== undefined) {
    const { why, removalAdvice } = unknown
    return `is not known to etcd ${version} (${why})${removalAdvice === '' ? suggestExperimentalName(version, flag) : `: ${removalAdvice}`}`
  }
  const absent = whyFlagNotInTable(version, flag.name)
  return absent && `${absent}${suggestExperimentalName(version, flag)}`
}

const suggestExperimentalName = (version: string, { name }: EtcdFlag): string => {
  const earlier = `${EXPERIMENTAL}${name}`
  return hasFlag(version, earlier) ? `: use --${earlier}` : ''
}

/** Checks whether a release accepts a flag, according to both tables. False without a release. */
const hasFlag = (version: string, name: string): boolean =>
  minorOf(version) !== '' &&
  whyFlagNotInTable(version, name) === undefined &&
  explainUnknownFlag(version, { name, value: '' }) === undefined

/**
 * Checks whether a release already accepts the flag that replaces a removed one. `instead` is the advice,
 * such as `--log-level=debug`; false if it does not begin with a flag.
 */
const acceptsReplacement = (version: string, instead: string): boolean => {
  const name = /^--([a-z0-9-]+)/.exec(instead)?.[1]
  return name !== undefined && hasFlag(version, name)
}

/**
 * Returns why a release ignores an `ETCD_*` variable: its flag was removed, or comes only with a later minor.
 * Otherwise undefined. etcd only logs a warning for such a variable, so its setting would be lost unnoticed.
 */
export const whyVariableIgnored = (version: string, name: string, value: string): string | undefined => {
  const flag = flagForVariable(name)
  const unknown = flag === undefined ? undefined : explainUnknownFlag(version, { name: flag, value })
  if (unknown === undefined) return undefined
  const { flag: shownFlag, why, removalAdvice } = unknown
  return removalAdvice === '' ? `does not know ${shownFlag} yet (${why})` : `${why}: ${removalAdvice}`
}

/** The advice for a flag that an earlier run has set. Omitting the input would keep it. */
export const REMOVE_FROM_ETCD_ARGS = 'set etcd-args without that flag, or to none if there is no other'
