/** Decides whether a cluster may change to another etcd release. Start at `checkUpgrade`. */
import { shell } from '../../advised-command.js'
import type { EtcdFlag } from '../../cluster/desired.js'
import type { UpgradeFacts, V2Fact } from '../../cluster/observed.js'
import {
  compareMinors,
  minorOf,
  compareVersions,
  parseVersion,
  type Version,
  isDowngrade,
} from '../../cluster/version.js'
import type { AdvisedRun } from '../../failure.js'
import { unknownFlags } from '../flags/check-flag.js'
import { pinnedDigest } from './release.js'
import { TEMPORARY_SNAPSHOT_COUNT } from './upgrade-flags.js'
import { MINOR_UPGRADES, BEST_PATCH, BAD_RELEASES, type MinorUpgrade } from './upgrade-rules.js'

/** The release that a member serves now. */
export interface MemberVersion {
  readonly member: string
  /** X.Y.Z, or empty if it is unknown. */
  readonly version: string
  /** The version of the member's data, X.Y.Z. Only 3.6 and later report it. */
  readonly storageVersion?: string
  /** The target X.Y.Z of an enabled downgrade, if there is one. */
  readonly downgradeTo?: string
  /** True if this run leaves the member on its version. */
  readonly keepsVersion?: boolean | undefined
}

export interface UpgradeRequest {
  readonly from: readonly MemberVersion[]
  /** X.Y.Z. */
  readonly to: string
  /** The flags that the members will be started with. */
  readonly flags: readonly EtcdFlag[]
  /** The results of the checks for this upgrade. An absent result is unknown. */
  readonly facts?: UpgradeFacts | undefined
  /** The run may enable a downgrade by one minor. */
  readonly allowDowngrade?: boolean | undefined
}

export type UpgradeCheck =
  | {
      readonly ok: true
      /** The upgrade goes to a higher minor. Once the last member runs it, none can be rolled back. */
      readonly isMinorUpgrade: boolean
      /** The data must be prepared for an older minor first. */
      readonly enablesDowngrade?: true
      readonly notes: readonly string[]
    }
  | {
      readonly ok: false
      /** One clause. */
      readonly reason: string
      /** The releases that lead to the target, from the current one. Empty if other releases do not help. */
      readonly path: readonly string[]
      /** The advice, as one clause. */
      readonly next: string
      /** The flags that `next` advises to set in `etcd-args`. Empty if it advises only to edit that input. */
      readonly advisedFlags?: readonly string[] | undefined
      readonly advice?: AdvisedRun
    }

type UpgradeRefusal = Extract<UpgradeCheck, { readonly ok: false }>

/** The first patch of each minor whose `snapshot restore` has `--bump-revision` (etcd's changelogs). */
export const BUMPS_SINCE: Readonly<Record<string, string>> = { '3.4': '3.4.27', '3.5': '3.5.10' }

const RESTORE_WITH_34 = `restore a snapshot from before the upgrade with version ${BUMPS_SINCE['3.4']} or a later 3.4 release, which loses all writes since; older releases cannot restore it (see docs/upgrading.md#downgrade)`

/**
 * Evaluates a downgrade of members that all run a later minor than `to`: one minor at a time, never to 3.4 or
 * 3.3, and only to a patch that may be upgraded again (etcd.io docs/v3.6/downgrades). A downgrade that a
 * person has enabled, and for which every member has lowered its storage version, needs no further consent.
 */
const checkDowngrade = (
  { to, allowDowngrade }: UpgradeRequest,
  members: readonly MemberVersion[],
): UpgradeCheck => {
  const target = minorOf(to)
  const minors = [...new Set(members.map(({ version }) => minorOf(version)))].sort()
  const from = minors.join(', ')
  if (target === '3.4' || target === '3.3') {
    return refuseUpgrade(`this action cannot downgrade from ${from} to ${target}`, RESTORE_WITH_34)
  }
  const hop = MINOR_UPGRADES.find((candidate) => candidate.to === minors.at(-1))
  if (hop !== undefined && hop.from !== target) {
    return refuseUpgrade(
      `etcd is downgraded one minor version at a time, and ${from} to ${target} skips ${hop.from}`,
      `downgrade to ${BEST_PATCH[hop.from] ?? hop.from} first${allowDowngrade ? '' : ', with allow-downgrade set to true'}`,
    )
  }
  const isDataReady = members.every(
    ({ storageVersion = '', downgradeTo = '' }) =>
      minorOf(storageVersion) === target && minorOf(downgradeTo) === target,
  )
  if (isDataReady) {
    const notes = [`a downgrade to ${target} is enabled, and the data is ready for it`]
    return { ok: true, isMinorUpgrade: false, notes }
  }
  if (hop === undefined) {
    return refuseUpgrade(`no rule is known for a downgrade from ${from}`, 'use a newer release of the action')
  }
  if (compareReleases(to, hop.minimumFrom) < 0) {
    const version = BEST_PATCH[target] ?? hop.minimumFrom
    return {
      ...refuseUpgrade(
        `a downgrade goes only to ${hop.minimumFrom} or later, from which the members can return to ${from}: ${hop.why}`,
        `set version to ${version}${allowDowngrade ? '' : ', and allow-downgrade to true'}`,
      ),
      advice: { set: { version, 'allow-downgrade': 'true' } },
    }
  }
  if (allowDowngrade !== true) {
    return {
      ...refuseUpgrade(
        `downgrading from ${from} to ${target} changes the format of the data, and allow-downgrade is not set`,
        'set allow-downgrade to true for this run',
      ),
      advice: { set: { 'allow-downgrade': 'true' } },
    }
  }
  const note = `snapshots that were taken on ${from} can be restored as a whole only with ${from}: take a backup after this run`
  return { ok: true, isMinorUpgrade: false, enablesDowngrade: true, notes: [note] }
}

/**
 * Returns the releases to deploy in turn for an upgrade, one minor at a time, beginning with `from`. It ends
 * at `to`, or at a later patch if `to` is too old to upgrade to. A patch that is only recommended on the way
 * is skipped if its digest is unknown. Empty for an older minor, or if no rule leads there.
 */
export const pathBetween = (from: string, to: string): readonly string[] => {
  const path = [from]
  for (let at = from; minorOf(at) !== minorOf(to); at = path.at(-1) ?? to) {
    const hop = MINOR_UPGRADES.find((candidate) => candidate.from === minorOf(at))
    if (hop === undefined || isNewerRelease(at, to)) return []
    const bestPatch = BEST_PATCH[hop.from] ?? hop.recommendedFrom
    if (
      isNewerRelease(hop.minimumFrom, at) ||
      (isNewerRelease(hop.recommendedFrom, at) && isPinned(bestPatch))
    )
      path.push(bestPatch)
    if (hop.to !== minorOf(to)) path.push(BEST_PATCH[hop.to] ?? hop.minimumTo)
    else path.push(isNewerRelease(hop.minimumTo, to) ? (BEST_PATCH[hop.to] ?? hop.minimumTo) : to)
  }
  if (path.at(-1) !== to && minorOf(path.at(-1) ?? '') === minorOf(to) && path.length === 1) path.push(to)
  return path
}

const isPinned = (release: string): boolean => pinnedDigest(release, 'amd64') !== undefined

/** A text that is not a version counts as the oldest release. */
const isNewerRelease = (a: string, b: string): boolean =>
  compareVersions(versionOrZero(a), versionOrZero(b)) > 0

const versionOrZero = (text: string): Version => parseVersion(text) ?? { major: 0, minor: 0, patch: 0 }

/** The effect of v2 data on an upgrade from 3.5 to 3.6: a refusal with advice, or notes for the plan. */
export type V2Check =
  | { readonly refusal: string; readonly next: string; readonly advisedFlags?: readonly string[] }
  | { readonly notes: readonly string[] }

/**
 * Checks whether a member has v2 data that a new raft snapshot would keep. `etcdutl check v2store` reads the
 * store from the latest raft snapshot, so if the WAL has v2 requests too, they may have deleted that data.
 */
export const hasV2DataInStore = ({ kind, reason }: V2Fact): boolean =>
  kind === 'found' && /v2store/.test(reason) && !/detected custom .* WAL/.test(reason)

/** Checks whether v2 data was found, and a new raft snapshot of each member may clear all of it. */
export const hasOnlyLoggedV2Data = (facts: readonly V2Fact[]): boolean =>
  facts.some(({ kind }) => kind === 'found') && !facts.some(hasV2DataInStore)

/**
 * Refuses the upgrade from 3.5 if v2 data was found. Otherwise its notes name the `members` that were not
 * fully checked. etcd 3.6 panics at its start if the v2 store holds anything, or if the WAL after the latest
 * raft snapshot has a v2 request, even a /health of 3.4 (etcd issues 20809, 21849;
 * docs/v3.6/upgrades/upgrade_3_6).
 */
export const checkV2Data = (
  facts: readonly V2Fact[],
  members: readonly { readonly member: string; readonly version: string }[],
): V2Check => {
  const found = facts.filter(({ kind }) => kind === 'found')
  if (found.length > 0) {
    return {
      refusal:
        `${memberNames(found)} ${found.length === 1 ? 'holds' : 'hold'} data of the v2 API, on which etcd 3.6 does not start ` +
        `(${[...new Set(found.map(({ reason }) => reason))].join('; ')})`,
      ...(found.some(hasV2DataInStore) ? DELETE_V2_DATA : { next: AWAIT_RAFT_SNAPSHOT }),
    }
  }
  const checked = facts.map(({ member }) => member)
  const unchecked = members.filter(({ member }) => !checked.includes(member))
  const unread = facts.filter(({ kind }) => kind === 'unread-log')
  const unknown = [
    ...facts.filter(({ kind }) => kind === 'unknown'),
    ...unchecked.map(({ member }) => ({ member, reason: 'nothing was checked' })),
  ]
  return {
    notes: [
      ...(unread.length === 0
        ? []
        : [
            `${memberNames(unread)}: the store has no data of the v2 API, but the log was not checked for v2 requests, which keep 3.6 from starting. This matters only if the cluster ever used that API or ran 3.4. Only etcdutl of 3.5.32 or later can check the log: if in doubt, ${UPDATE_PATCH_FIRST}`,
          ]),
      ...(unknown.length === 0
        ? []
        : [
            `${memberNames(unknown)}: could not check for data of the v2 API, on which 3.6 does not start (${[...new Set(unknown.map(({ reason }) => reason))].join('; ')}): if in doubt, ${UPDATE_PATCH_FIRST}`,
          ]),
    ],
  }
}

/** Only the tools of 3.5.32 and later see a deletion before the next raft snapshot. */
const DELETE_V2_DATA = {
  next: `delete the keys of the v2 API with their directories, and its users and roles (${shell`ETCDCTL_API=2 etcdctl ls`} and then rm --recursive), then run again; if that API is off, first deploy the version that runs now with --enable-v2=true in etcd-args, and for the upgrade set etcd-args without that flag, or to none; if the members are older than 3.5.32, deploy ${BEST_PATCH['3.5']} before you run again`,
  advisedFlags: ['enable-v2'],
}

/** The run clears the WAL by itself, unless a member is on 3.6 already or too few entries were written. */
const AWAIT_RAFT_SNAPSHOT = `write more than ${TEMPORARY_SNAPSHOT_COUNT.value} keys, so that the members save a new raft snapshot, then run again; if a member already runs 3.6, first deploy ${BEST_PATCH['3.5']}`

const UPDATE_PATCH_FIRST = `deploy ${BEST_PATCH['3.5']} first, so that the next plan can check this`

const memberNames = (facts: readonly { readonly member: string }[]): string =>
  facts.map(({ member }) => member).join(', ')

/**
 * Checks whether a rolling restart may bring a cluster to a newer or older release, which must know the
 * cluster's flags. An interrupted upgrade may continue. It may also be rolled back while one member runs the
 * old minor, because etcd has not raised the cluster version yet (server/etcdserver/version/monitor.go).
 */
export const checkUpgrade = (request: UpgradeRequest): UpgradeCheck => {
  const { to, flags } = request
  const members = request.from.filter(({ version }) => parseVersion(version) !== undefined)
  const [oldest] = [...members].sort((a, b) => compareReleases(a.version, b.version))
  if (oldest === undefined) {
    return refuseUpgrade('no member reports its version', 'bring up a member that does, then run again')
  }
  const [clause] = unknownFlags(to, flags)
  if (clause !== undefined)
    return { ...refuseUpgrade(`etcd ${to} ${clause}`, 'correct that flag in etcd-args'), advisedFlags: [] }
  const downgrading = members.find(
    ({ downgradeTo = '' }) => downgradeTo !== '' && minorOf(downgradeTo) !== minorOf(to),
  )
  if (downgrading?.downgradeTo !== undefined) {
    return refuseUpgrade(
      `a downgrade to ${minorOf(downgrading.downgradeTo)} is enabled in etcd, and the cluster stays at that version until the downgrade is cancelled`,
      `run ${shell`etcdctl downgrade cancel`} or set version to a release of ${minorOf(downgrading.downgradeTo)}`,
    )
  }
  const changing = members.filter(({ version }) => version !== to)
  if (changing.length === 0) return { ok: true, isMinorUpgrade: false, notes: [] }
  const badRange = BAD_RELEASES.find(
    ({ first, last }) => compareReleases(first, to) <= 0 && compareReleases(to, last) <= 0,
  )
  if (badRange?.refused === true) {
    return refuseWithPath(
      `etcd ${to} ${badRange.why}`,
      pathBetween(oldest.version, BEST_PATCH[minorOf(to)] ?? to),
    )
  }
  const check =
    minorOf(oldest.version) === minorOf(to)
      ? checkPatchChange(members, to)
      : compareReleases(oldest.version, to) > 0
        ? checkDowngrade(request, members)
        : checkMinorUpgrade(request, members, oldest.version)
  if (!check.ok || badRange === undefined) return check
  return { ...check, notes: [...check.notes, `etcd ${to} ${badRange.why}`] }
}

/**
 * Allows a change of patch, or the rollback of an unfinished minor upgrade. The notes list the members that
 * are downgraded. A rollback is refused if the data has the newer format and no member responds on the old
 * minor, because the silent members may have been given the older release before their data was downgraded.
 */
const checkPatchChange = (members: readonly MemberVersion[], to: string): UpgradeCheck => {
  const onNewerMinor = members.filter(({ version }) => minorOf(version) !== minorOf(to))
  const answersOnOldMinor = members.some(
    (member) => !onNewerMinor.includes(member) && member.storageVersion !== undefined,
  )
  const withNewerData = onNewerMinor.find(({ storageVersion = '' }) => compareMinors(storageVersion, to) > 0)
  if (withNewerData !== undefined && !answersOnOldMinor) {
    const onOldMinor = members.filter((member) => !onNewerMinor.includes(member))
    return {
      ...refuseUpgrade(
        `${memberNames(onOldMinor)} cannot start on ${minorOf(to)}, because the data has the format of ${minorOf(withNewerData.version)}`,
        `first deploy ${withNewerData.version}, then downgrade with allow-downgrade set to true`,
      ),
      advice: { set: { version: withNewerData.version }, isFirst: true },
    }
  }
  const changing = members.filter(({ keepsVersion }) => !keepsVersion)
  const onNewerPatch = changing.filter(
    ({ version }) => minorOf(version) === minorOf(to) && compareReleases(version, to) > 0,
  )
  const notes = [
    ...onNewerMinor
      .filter((member) => changing.includes(member))
      .map(
        ({ member, version }) =>
          `${member} is downgraded from ${version}, which etcd allows only while another member still runs ${minorOf(to)}`,
      ),
    ...(onNewerPatch.length === 0
      ? []
      : [
          `${onNewerPatch.map(({ member }) => member).join(', ')} ${onNewerPatch.length === 1 ? 'is' : 'are'} downgraded from ${[
            ...new Set(onNewerPatch.map(({ version }) => version)),
          ].join(', ')} to ${to}: fixes made in between are lost`,
        ]),
  ]
  return { ok: true, isMinorUpgrade: false, notes }
}

/**
 * Evaluates an upgrade to a higher minor: no minor may be skipped, both patches must be new enough, and
 * neither authentication (3.4) nor v2 data (3.5) may block it. `oldest` is the oldest running release.
 */
const checkMinorUpgrade = (
  { to, facts = {} }: UpgradeRequest,
  members: readonly MemberVersion[],
  oldest: string,
): UpgradeCheck => {
  const hop = MINOR_UPGRADES.find(({ from }) => from === minorOf(oldest))
  const path = pathBetween(oldest, to)
  if (hop === undefined) {
    return refuseUpgrade(
      `no rule is known for an upgrade from ${oldest} to ${to}`,
      'set version to a release that this action knows, or use a newer release of the action',
    )
  }
  if (hop.to !== minorOf(to)) {
    return refuseWithPath(
      `etcd is upgraded one minor version at a time, and ${oldest} to ${to} skips ${hop.to}`,
      path,
    )
  }
  const old = members.filter(({ version }) => minorOf(version) === hop.from)
  const tooOld = old.filter(({ version }) => compareReleases(version, hop.minimumFrom) < 0)
  if (tooOld.length > 0) {
    return refuseWithPath(
      `${tooOld.map(({ member, version }) => `${member} runs ${version}`).join(', ')}, and ${hop.to} accepts members only from ` +
        `${hop.minimumFrom} on: ${hop.why}`,
      path,
    )
  }
  if (compareReleases(to, hop.minimumTo) < 0) {
    return refuseWithPath(
      `etcd ${to} ${hop.minimumToWhy}`,
      pathBetween(oldest, BEST_PATCH[hop.to] ?? hop.minimumTo),
    )
  }
  if (hop.from === '3.4' && facts.authentication === true) return AUTHENTICATION_REFUSAL
  const v2 = hop.from === '3.5' ? checkV2Data(facts.v2 ?? [], old) : { notes: [] }
  if ('refusal' in v2) return { ...refuseUpgrade(v2.refusal, v2.next), advisedFlags: v2.advisedFlags }
  return { ok: true, isMinorUpgrade: true, notes: [...minorUpgradeNotes(hop, to, old, facts), ...v2.notes] }
}

/** Describes what becomes impossible when a minor upgrade to this release is complete. */
export const describePointOfNoReturn = (to: string, moment = `once the last member runs ${to}`): string => {
  const from = MINOR_UPGRADES.find((hop) => hop.to === minorOf(to))?.from ?? 'an older minor version'
  return `${moment}, etcd no longer accepts members on ${from}`
}

/** `old` lists the members that still run the older minor. */
const minorUpgradeNotes = (
  hop: MinorUpgrade,
  to: string,
  old: readonly MemberVersion[],
  { authentication }: UpgradeFacts,
): readonly string[] => [
  describePointOfNoReturn(to),
  ...(hop.from === '3.4' ? [`to return to 3.4 after that, ${RESTORE_WITH_34}`] : []),
  ...(old.some(({ version }) => compareReleases(version, hop.recommendedFrom) < 0) ? [hop.advice] : []),
  ...(hop.from === '3.4' && authentication === undefined
    ? [
        'no member reported whether authentication is enabled: it must be off, because 3.4 and 3.5 cannot run side by side with it',
      ]
    : []),
]

const refuseUpgrade = (reason: string, next: string): UpgradeRefusal => ({
  ok: false,
  reason,
  path: [],
  next,
})

const refuseWithPath = (reason: string, path: readonly string[]): UpgradeCheck => ({
  ok: false,
  reason,
  path,
  next: path.length > 1 ? `go ${path.join(' -> ')}` : 'set version to a release that can be reached',
})

const AUTHENTICATION_REFUSAL = refuseUpgrade(
  'authentication is enabled, and etcd does not support 3.4 and 3.5 side by side with it, because they write it to the log differently (etcd.io docs/v3.5/upgrades/upgrade_3_5)',
  'deploy the running version with authentication: false, then this one with authentication: true and without stop-after; users, roles and permissions stay; until then every client can read all keys: block those that must not',
)

/** Compares two releases for sorting, oldest first. Returns 0 if either is not a version. */
const compareReleases = (a: string, b: string): number => {
  const [left, right] = [parseVersion(a), parseVersion(b)]
  return left === undefined || right === undefined ? 0 : compareVersions(left, right)
}

/** Checks whether a release can raise the revision of a snapshot, which a whole restore needs. */
export const canBumpRevision = (version: string): boolean =>
  !isDowngrade([BUMPS_SINCE[minorOf(version)] ?? ''], version)
