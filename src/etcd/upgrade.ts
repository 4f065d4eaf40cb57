import type { EtcdFlag } from '../cluster/desired.js'
import type { UpgradeFacts, V2Fact } from '../cluster/observed.js'
import { minorOf, compareVersions, parseVersion, type Version } from '../cluster/version.js'
import { unknownFlags } from './judge-flag.js'
import { pinnedDigest } from './release.js'
import { HOPS, BEST_PATCH, oldLogBefore, BAD_RELEASES, type Hop } from './upgrade-rules.js'

/** The release that a member serves now. */
export interface MemberVersion {
  readonly member: string
  /** X.Y.Z; empty where it could not be told. */
  readonly version: string
  /** Of its data, X.Y.Z as 3.6 and later tell it; empty or absent where it does not. */
  readonly storageVersion?: string
  /** X.Y.Z that etcd was told to go back to; absent where it was not. */
  readonly downgradeTo?: string
}

export interface UpgradeQuestion {
  readonly from: readonly MemberVersion[]
  /** X.Y.Z. */
  readonly to: string
  /** What the members are to be started with. */
  readonly flags: readonly EtcdFlag[]
  /** What was looked at for this upgrade; what is absent is not known. */
  readonly facts?: UpgradeFacts | undefined
}

export type UpgradeJudgement =
  | {
      readonly ok: true
      /** It crosses a minor version upwards: once the last member is there, none can go back. */
      readonly minor: boolean
      readonly notes: readonly string[]
    }
  | {
      readonly ok: false
      /** One clause. */
      readonly reason: string
      /** Releases in order, the present one first, that lead to where it was to go; empty where that is not the way. */
      readonly path: readonly string[]
      /** The way that works, one clause. */
      readonly next: string
    }

/**
 * A way back to an earlier minor. etcd 3.6 and later can do it once told to: `etcdctl downgrade enable` makes every member write
 * its data in the older form, which is then their storage version (etcd.io docs/v3.6/downgrades). Without it, the older
 * binary cannot read the data.
 */
export const judgeDowngrade = (members: readonly MemberVersion[], to: string): UpgradeJudgement => {
  const target = minorOf(to)
  const from = [...new Set(members.map(({ version }) => minorOf(version)))].join(', ')
  const before = HOPS.find((hop) => hop.to === from)?.from
  if (target === '3.4' || target === '3.3') {
    return {
      ok: false,
      reason: `etcd cannot go back from ${from} to ${target}`,
      path: [],
      next: 'restore a snapshot that was taken before the upgrade into a new cluster',
    }
  }
  if (before !== undefined && before !== target) {
    return {
      ok: false,
      reason: `etcd goes back one minor version at a time, and ${from} to ${target} skips ${before}`,
      path: [],
      next: `go back to ${BEST_PATCH[before] ?? before} first: ${wayTo(before)}`,
    }
  }
  const ready = members.every(
    ({ storageVersion = '', downgradeTo = '' }) =>
      minorOf(storageVersion) === target && minorOf(downgradeTo) === target,
  )
  if (ready) {
    return {
      ok: true,
      minor: false,
      notes: [`a downgrade to ${target} is enabled, and the data is ready for it`],
    }
  }
  return {
    ok: false,
    reason: `the data of ${from} cannot be read by ${target} until a downgrade has been enabled in etcd`,
    path: [],
    next: wayTo(target),
  }
}

const wayTo = (minor: string): string =>
  `run etcdctl downgrade validate ${minor} and etcdctl downgrade enable ${minor} on a member, wait until etcdctl endpoint status shows the ` +
  `storage version ${minor}.0 for every member, then run this again`

/**
 * Releases that lead from one to another, both included, each step of which is allowed: first within the minor to where the
 * next one may be reached from, then one minor after the other. A stop that is only advised is left out where its digest is not known:
 * nobody could tell then whether it is what was released. Empty where no rule leads there, or it leads back.
 */
export const pathBetween = (from: string, to: string): readonly string[] => {
  const path = [from]
  for (let at = from; minorOf(at) !== minorOf(to); at = path.at(-1) ?? to) {
    const hop = HOPS.find((candidate) => candidate.from === minorOf(at))
    if (hop === undefined || isAfter(at, to)) return []
    const stop = BEST_PATCH[hop.from] ?? hop.advised
    if (isAfter(hop.least, at) || (isAfter(hop.advised, at) && isPinned(stop))) path.push(stop)
    if (hop.to !== minorOf(to)) path.push(BEST_PATCH[hop.to] ?? hop.landing)
    else path.push(isAfter(hop.landing, to) ? (BEST_PATCH[hop.to] ?? hop.landing) : to)
  }
  if (path.at(-1) !== to && minorOf(path.at(-1) ?? '') === minorOf(to) && path.length === 1) path.push(to)
  return path
}

const isPinned = (release: string): boolean => pinnedDigest(release, 'amd64') !== undefined

const isAfter = (a: string, b: string): boolean => compareVersions(version(a), version(b)) > 0

/** What is no release version comes before every release. */
const version = (text: string): Version => parseVersion(text) ?? { major: 0, minor: 0, patch: 0 }

/** What the data of the v2 API means for an upgrade from 3.5 to 3.6: a refusal with the way out, or what to say with the plan. */
export type V2Judgement =
  { readonly refusal: string; readonly next: string } | { readonly notes: readonly string[] }

/** Is it the store itself that holds something? A newer raft snapshot does not help then, as it does where it is the log alone. */
export const isInStore = ({ kind, reason }: V2Fact): boolean => kind === 'found' && /v2store/.test(reason)

/**
 * etcd 3.6 panics at its start where the v2 store holds anything, and where the log behind the latest raft snapshot holds a
 * request of the v2 API, be it a mere /health of 3.4 (etcd issues 20809, 21849; docs/v3.6/upgrades/upgrade_3_6). A raft snapshot that is
 * newer than the request takes it out of the log. `members`: those that still run 3.5.
 */
export const judgeV2 = (
  facts: readonly V2Fact[],
  members: readonly { readonly member: string; readonly version: string }[],
): V2Judgement => {
  const found = facts.filter(({ kind }) => kind === 'found')
  if (found.length > 0) {
    return {
      refusal:
        `${list(found)} holds data of the v2 API, on which etcd 3.6 does not start ` +
        `(${[...new Set(found.map(({ reason }) => reason))].join('; ')})`,
      next: found.some(isInStore)
        ? `delete the keys of the v2 API (ETCDCTL_API=2 etcdctl ls --recursive shows them), then ${NEW_SNAPSHOT}`
        : NEW_SNAPSHOT,
    }
  }
  const told = facts.map(({ member }) => member)
  const unasked = members.filter(({ member }) => !told.includes(member))
  const unread = facts.filter(({ kind }) => kind === 'unread-log')
  const unknown = [
    ...facts.filter(({ kind }) => kind === 'unknown'),
    ...unasked.map(({ member }) => ({ member, reason: 'nothing was checked' })),
  ]
  return {
    notes: [
      ...(unread.length === 0
        ? []
        : [
            `${list(unread)}: no data of the v2 API in the store, but only etcdutl of 3.5.32 or later can check the log for v2 requests (each /health that 3.4 answered is one); 3.6 does not start with any: if in doubt, ${SOUND_FIRST}`,
          ]),
      ...(unknown.length === 0
        ? []
        : [
            `${list(unknown)}: could not check for data of the v2 API, on which 3.6 does not start (${[...new Set(unknown.map(({ reason }) => reason))].join('; ')}): if in doubt, ${SOUND_FIRST}`,
          ]),
    ],
  }
}

/** etcd writes a raft snapshot once more entries than that were applied; the writes of the canary are enough. */
const NEW_SNAPSHOT =
  'deploy the version that runs now with etcd-args: --snapshot-count=1, which makes every member write a new raft snapshot, then deploy this version without it'

const SOUND_FIRST = `deploy ${BEST_PATCH['3.5']} first, so that the next plan can check this`

const list = (facts: readonly { readonly member: string }[]): string =>
  facts.map(({ member }) => member).join(', ')

/**
 * May a running cluster be brought to a release, by replacing one member's binary after the other? Members may run different
 * releases: a roll that was interrupted goes on, or is taken back as long as one member still has the old minor (etcd
 * server/etcdserver/version/monitor.go raises the cluster's version only when no member is below).
 */
export const judgeUpgrade = (question: UpgradeQuestion): UpgradeJudgement => {
  const { to, flags } = question
  const known = question.from.filter(({ version }) => parseVersion(version) !== undefined)
  const [oldest] = [...known].sort((a, b) => order(a.version, b.version))
  if (oldest === undefined) {
    return refuse('no member reports its version', 'bring up a member that does, then run again')
  }
  const [clause] = unknownFlags(to, flags)
  if (clause !== undefined) return refuse(`etcd ${to} ${clause}`, 'correct that flag in etcd-args')
  const told = known.find(
    ({ downgradeTo = '' }) => downgradeTo !== '' && minorOf(downgradeTo) !== minorOf(to),
  )
  if (told?.downgradeTo !== undefined) {
    return refuse(
      `a downgrade to ${minorOf(told.downgradeTo)} is enabled in etcd, and the cluster stays at that version until the downgrade is cancelled`,
      `run etcdctl downgrade cancel, or set version to a release of ${minorOf(told.downgradeTo)}`,
    )
  }
  const leaving = known.filter(({ version }) => version !== to)
  if (leaving.length === 0) return { ok: true, minor: false, notes: [] }
  const bad = BAD_RELEASES.find(({ first, last }) => order(first, to) <= 0 && order(to, last) <= 0)
  if (bad?.refused === true) {
    return along(`etcd ${to} ${bad.why}`, pathBetween(oldest.version, BEST_PATCH[minorOf(to)] ?? to))
  }
  const judgement =
    minorOf(oldest.version) === minorOf(to)
      ? judgePatch(known, to)
      : order(oldest.version, to) > 0
        ? judgeDowngrade(known, to)
        : judgeHop(question, known, oldest.version)
  if (!judgement.ok || bad === undefined) return judgement
  return { ...judgement, notes: [...judgement.notes, `etcd ${to} ${bad.why}`] }
}

/** Within a minor, or back to the minor that some members never left. */
const judgePatch = (known: readonly MemberVersion[], to: string): UpgradeJudgement => {
  const ahead = known.filter(({ version }) => minorOf(version) !== minorOf(to))
  const newer = known.filter(({ version }) => minorOf(version) === minorOf(to) && order(version, to) > 0)
  const notes = [
    ...ahead.map(
      ({ member, version }) =>
        `${member} goes back from ${version}, which etcd allows only while another member still runs ${minorOf(to)}`,
    ),
    ...(newer.length === 0
      ? []
      : [
          `${newer.map(({ member }) => member).join(', ')} go${newer.length === 1 ? 'es' : ''} back from ${[
            ...new Set(newer.map(({ version }) => version)),
          ].join(', ')} to ${to}: fixes made in between are lost`,
        ]),
  ]
  return { ok: true, minor: false, notes }
}

const judgeHop = (
  { to, facts = {} }: UpgradeQuestion,
  known: readonly MemberVersion[],
  oldest: string,
): UpgradeJudgement => {
  const hop = HOPS.find(({ from }) => from === minorOf(oldest))
  const path = pathBetween(oldest, to)
  if (hop === undefined) {
    return refuse(
      `no rule is known for an upgrade from ${oldest} to ${to}`,
      'set version to a release that this action knows, or use a newer release of the action',
    )
  }
  if (hop.to !== minorOf(to)) {
    return along(`etcd is upgraded one minor version at a time, and ${oldest} to ${to} skips ${hop.to}`, path)
  }
  const old = known.filter(({ version }) => minorOf(version) === hop.from)
  const below = old.filter(({ version }) => order(version, hop.least) < 0)
  if (below.length > 0) {
    return along(
      `${below.map(({ member, version }) => `${member} runs ${version}`).join(', ')}, and ${hop.to} accepts members only from ` +
        `${hop.least} on: ${hop.why}`,
      path,
    )
  }
  if (order(to, hop.landing) < 0) {
    return along(`etcd ${to} ${hop.landingWhy}`, pathBetween(oldest, BEST_PATCH[hop.to] ?? hop.landing))
  }
  if (hop.from === '3.4' && facts.authentication === true) return AUTHENTICATION
  const v2 = hop.from === '3.5' ? judgeV2(facts.v2 ?? [], old) : { notes: [] }
  if ('refusal' in v2) return refuse(v2.refusal, v2.next)
  return { ok: true, minor: true, notes: [...hopNotes(hop, to, old, facts), ...v2.notes] }
}

const hopNotes = (
  hop: Hop,
  to: string,
  old: readonly MemberVersion[],
  { authentication }: UpgradeFacts,
): readonly string[] => {
  const log = oldLogBefore(hop, to)?.warning
  return [
    `once the last member runs ${to}, none can go back to ${hop.from}`,
    ...(old.some(({ version }) => order(version, hop.advised) < 0) ? [hop.advice] : []),
    ...(log === undefined ? [] : [log]),
    ...(hop.from === '3.4' && authentication === undefined
      ? [
          'no member reported whether authentication is switched on: it must be off, because 3.4 and 3.5 cannot run side by side with it',
        ]
      : []),
  ]
}

const refuse = (reason: string, next: string): UpgradeJudgement => ({ ok: false, reason, path: [], next })

/** A refusal with the releases that lead there; where none do, another release has to be asked for. */
const along = (reason: string, path: readonly string[]): UpgradeJudgement => ({
  ok: false,
  reason,
  path,
  next: path.length > 1 ? `go ${path.join(' -> ')}` : 'set version to a release that can be reached',
})

const AUTHENTICATION = refuse(
  'authentication is switched on, and etcd does not support 3.4 and 3.5 side by side with it, because they write it to the log differently (etcd.io docs/v3.5/upgrades/upgrade_3_5)',
  'run etcdctl auth disable, deploy this version, then run etcdctl auth enable: users, roles and permissions stay; until then every client can read all keys: block those that must not',
)

const order = (a: string, b: string): number => {
  const [left, right] = [parseVersion(a), parseVersion(b)]
  return left === undefined || right === undefined ? 0 : compareVersions(left, right)
}
