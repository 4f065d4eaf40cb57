import type { EtcdFlag } from '../cluster/desired.js'
import { compareVersions, minorOf, parseVersion } from '../cluster/version.js'
import { flagOf } from './environment.js'
import { FLAG_CATALOGUE, type FlagRule, rulesOn } from './flag-catalogue.js'
import table from './flag-table.json'

/** Of each flag, without dashes: by minor, the first release that was asked and has it. Made by script/flag-table.ts. */
const FLAGS: Readonly<Record<string, Readonly<Record<string, string>>>> = table.flags

/** Every flag of every release that was asked. */
export const TABLED_FLAGS: readonly string[] = Object.keys(FLAGS)

/** The releases whose etcd was asked for its flags. */
export const TABLED_RELEASES: readonly string[] = table.releases

const TABLED_MINORS: readonly string[] = [...new Set(TABLED_RELEASES.map(minorOf))]

/** Returns the minors in the generated table that have a flag, oldest first. */
const minorsWith = (name: string): readonly string[] =>
  Object.hasOwn(FLAGS, name) ? Object.keys(FLAGS[name] ?? {}) : []

/** The removal of a flag from etcd. An unknown flag makes etcd exit with status 2 (server/etcdmain/config.go parse). */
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
  const since = last && TABLED_MINORS[TABLED_MINORS.indexOf(last) + 1]
  if (name.startsWith(EXPERIMENTAL) && (since === undefined || since === EXPERIMENTAL_REMOVED_IN)) {
    return { since: EXPERIMENTAL_REMOVED_IN, instead: instead ?? `--${name.slice(EXPERIMENTAL.length)}` }
  }
  return since === undefined ? undefined : { since, instead: instead ?? '' }
}

/** Returns the removal that concerns a flag with this value, if there is one. */
const removalFor = ({ name, value }: EtcdFlag): FlagRemoval | undefined => {
  const removal = findRemoval(name)
  return removal?.value === undefined || removal.value === value ? removal : undefined
}

/**
 * Why a release has no such flag, as a clause ("is no flag of etcd 3.5 (it exists in 3.6, 3.7)"); undefined where it has it, or that is
 * not known: a release that is newer than all of its minor that were asked may have it, as patches add flags and never take one away.
 */
export const whyNoFlag = (version: string, name: string): string | undefined => {
  const minor = minorOf(version)
  const asked = TABLED_RELEASES.filter((release) => minorOf(release) === minor)
  const minors = minorsWith(name)
  if (minors.includes(minor) || asked.every((release) => isBefore(release, version))) return undefined
  return minors.length === 0
    ? `is not a flag of etcd ${minor}, nor of any other minor that this action knows`
    : `is not a flag of etcd ${minor} (it exists in ${minors.join(', ')})`
}

const isBefore = (one: string, other: string): boolean => {
  const [a, b] = [parseVersion(one), parseVersion(other)]
  return a !== undefined && b !== undefined && compareVersions(a, b) < 0
}

/** A flag that a release does not take. */
export interface UnknownFlag {
  /** As people know it: `--debug`, or `--logger=capnslog` where it is that value alone. */
  readonly flag: string
  /** "gone since 3.5", "it came with 3.6". */
  readonly why: string
  /** What to write instead, one clause; empty where that is not known. */
  readonly use: string
}

/** Does a release not take this flag, by the tables? undefined where it does, or they do not tell: the binary itself has the last word. */
export const unknownTo = (version: string, flag: EtcdFlag): UnknownFlag | undefined => {
  const removal = removalFor(flag)
  if (removal !== undefined && !isBeforeMinor(version, removal.since)) {
    return {
      flag: `--${flag.name}${removal.value === undefined ? '' : `=${removal.value}`}`,
      why: `gone since ${removal.since}`,
      use: removal.instead === '' ? 'leave it out' : `use ${removal.instead}`,
    }
  }
  const since = FLAG_CATALOGUE.get(flag.name)?.neverBackported && minorsWith(flag.name)[0]
  return since !== undefined && isBeforeMinor(version, since)
    ? { flag: `--${flag.name}`, why: `it came with ${since}`, use: '' }
    : undefined
}

/**
 * Flags that an etcd of this version ends with instead of starting, one clause each: "does not know --enable-v2 (gone since
 * 3.6)".
 */
export const unknownFlags = (version: string, flags: readonly EtcdFlag[]): readonly string[] =>
  flags.flatMap((given) => {
    const unknown = unknownTo(version, given)
    if (unknown === undefined) return []
    const { flag, why, use } = unknown
    return [`does not know ${flag} ${use === '' ? `yet (${why})` : `(${why}): ${use}`}`]
  })

/** Is a version of an older minor than this one? */
const isBeforeMinor = (version: string, minor: string): boolean => {
  const [a, b] = [parseVersion(`${minorOf(version)}.0`), parseVersion(`${minor}.0`)]
  return a !== undefined && b !== undefined && compareVersions(a, b) < 0
}

/** What is to be said of a flag, and whether it stops the run (see FlagRule). */
export interface FlagJudgement {
  readonly verdict: FlagRule['verdict']
  /** `--flag`; with its value where something is said of that alone. */
  readonly flag: string
  /** A clause that follows it. */
  readonly says: string
}

/**
 * What is to be said of a flag that etcd-args ask for; undefined where nothing is. `version`: X.Y.Z that is to run it; empty where that is
 * not known yet, and a flag is then judged by what it does alone. `beside`: all flags that are asked for.
 */
export const judgeFlag = (
  version: string,
  flag: EtcdFlag,
  beside: readonly EtcdFlag[] = [],
): FlagJudgement | undefined => {
  const owner = FLAG_CATALOGUE.get(flag.name)?.owner
  const judgedAs = (verdict: FlagRule['verdict'], says: string): FlagJudgement => ({
    verdict,
    says,
    flag: `--${flag.name}`,
  })
  if (owner !== undefined) return judgedAs('refused', ownedBy(owner))
  const rules = rulesOn(flag, beside)
  const worst = rules.find(({ verdict }) => verdict === 'refused') ?? rules[0]
  if (worst?.verdict === 'refused') return judgedBy(worst, flag)
  const absent = version === '' ? undefined : whyAbsent(version, flag)
  if (absent !== undefined) return judgedAs('refused', absent)
  if (worst !== undefined) return judgedBy(worst, flag)
  const later = removalFor(flag)
  return later === undefined || !takes(version, later.instead)
    ? undefined
    : judgedAs('warned', `was removed in ${later.since}: use ${later.instead} instead`)
}

const judgedBy = ({ verdict, says, appliesTo }: FlagRule, { name, value }: EtcdFlag): FlagJudgement => ({
  verdict,
  says,
  flag: appliesTo === undefined ? `--${name}` : `--${name}=${value}`,
})

const ownedBy = (owner: string): string =>
  `is set by the input${owner.includes(' and ') ? 's' : ''} ${owner}; set it there`

/** Why a release would end at once with that flag, and what to write instead; undefined where it is not known to. */
export const whyAbsent = (version: string, flag: EtcdFlag): string | undefined => {
  const unknown = unknownTo(version, flag)
  if (unknown !== undefined) {
    const { why, use } = unknown
    return `is not known to etcd ${version} (${why})${use === '' ? earlierName(version, flag) : `: ${use}`}`
  }
  const absent = whyNoFlag(version, flag.name)
  return absent && `${absent}${earlierName(version, flag)}`
}

/** Many a flag was experimental before it had its name. */
const earlierName = (version: string, { name }: EtcdFlag): string => {
  const earlier = `${EXPERIMENTAL}${name}`
  return hasFlag(version, earlier) ? `: use --${earlier}` : ''
}

const hasFlag = (version: string, name: string): boolean =>
  minorOf(version) !== '' &&
  whyNoFlag(version, name) === undefined &&
  unknownTo(version, { name, value: '' }) === undefined

/** Does the release take this flag already? */
const takes = (version: string, instead: string): boolean => {
  const name = /^--([a-z0-9-]+)/.exec(instead)?.[1]
  return name !== undefined && hasFlag(version, name)
}

/**
 * Why a release takes no notice of a variable but for a warning in its journal; undefined where it does. As a flag it would keep etcd from
 * starting; in the environment it is gone without a sound, and with it what it protected from.
 */
export const ignoredBy = (version: string, name: string, value: string): string | undefined => {
  const flag = flagOf(name)
  const unknown = flag === undefined ? undefined : unknownTo(version, { name: flag, value })
  if (unknown === undefined) return undefined
  const { flag: said, why, use } = unknown
  return use === '' ? `does not know ${said} yet (${why})` : `${why}: ${use}`
}
