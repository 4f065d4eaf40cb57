/** Decides which etcd release the members of a restore get, and checks that it can read the snapshot. */
import type { ChosenSnapshot } from '../../cluster/data/snapshots.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import { compareMinors, isDowngrade, lowestVersion, minorOf, parseVersion } from '../../cluster/version.js'
import { RECOMMENDED_VERSION } from '../../etcd/releases/release.js'
import { BEST_PATCH } from '../../etcd/releases/upgrade-rules.js'
import { canBumpRevision } from '../../etcd/releases/upgrade.js'
import { hasRetiredUnit } from '../bootstrap/evidence.js'
import { when } from '../findings.js'
import { aboutInput, type CompletedUpgrade, type Finding } from '../plan.js'
import {
  holdsMembersBack,
  stopAfterExceededFinding,
  oldestAcceptedMinor,
} from '../release/point-of-no-return.js'
import { hostOf } from '../state/hosts.js'
import { installationOn } from '../state/installation.js'
import { uncommittedRestore, type RestoreSituation } from './old-cluster.js'

/** A retired unit is the disabled one that a removed member leaves behind. */
const hasUnitInUse = (host: HostObserved): boolean => host.service.unit !== undefined && !hasRetiredUnit(host)

/** Returns the oldest minor version that the old cluster accepts, or the snapshot's if no host shows it. */
const minorBeforeRestore = ({ desired, observed }: RestoreSituation, snapshot: ChosenSnapshot): string => {
  const hosts = observed.hosts.map((host) => (hasUnitInUse(host) ? host : { ...host, binaries: {} }))
  const { minor, isMinorGuessed } = oldestAcceptedMinor(desired, { ...observed, hosts })
  return minor === '' || isMinorGuessed ? snapshot.minor : minor
}

/** Returns the oldest installed release, preferring those that can read the snapshot; empty if none. */
const installedRelease = ({ desired, observed }: RestoreSituation, snapshot: ChosenSnapshot): string => {
  // A destroy removes the unit, but leaves the release that ran the renamed data directory ("old data").
  const ranOldData = (version: string): boolean =>
    snapshot.isOldData === true && minorOf(version) === snapshot.minor && canBumpRevision(version)
  const hosts = desired.members.map((member) => hostOf(observed, member))
  const installed = (hosts.some(hasUnitInUse) ? hosts.filter(hasUnitInUse) : hosts).flatMap(
    ({ service, binaries }) => {
      const version = binaries.etcd?.version
      return version && (service.unit !== undefined || ranOldData(version)) ? version : []
    },
  )
  const compatible = installed.filter((version) => compareMinors(version, `${snapshot.minor}.0`) >= 0)
  return lowestVersion(compatible.length > 0 ? compatible : installed)
}

/**
 * Returns the release of the restored members. The first of these applies:
 * 1. `version`.
 * 2. The release of an interrupted restore.
 * 3. The oldest installed release, unless it would complete a paused upgrade.
 * 4. The snapshot's release, or else the best patch of its minor version.
 */
export const restoreVersion = (situation: RestoreSituation, snapshot: ChosenSnapshot): string => {
  const { release, minor } = snapshot
  const installed = installedRelease(situation, snapshot)
  // An upgrade is paused if the cluster and the snapshot are still at one minor version, and the installed
  // release is of a later one. Staying at the earlier one needs a known patch of it. Only `version` undoes an
  // upgrade that another tool has made.
  const wouldUpgrade =
    minor === minorBeforeRestore(situation, snapshot) &&
    minor in BEST_PATCH &&
    compareMinors(installed, `${minor}.0`) > 0 &&
    !situation.observed.hosts.some((host) => installationOn(host).foreignBinary?.version === installed)
  // In a paused upgrade, the member that took the snapshot may run a later minor version than its data has.
  // Its release would complete the upgrade.
  const isReleaseUsable = canBumpRevision(release) && ['', minorOf(release)].includes(minor)
  return (
    situation.desired.release.version ||
    uncommittedRestore(situation)?.version ||
    (!wouldUpgrade && installed) ||
    (isReleaseUsable && release) ||
    (BEST_PATCH[minor] ?? RECOMMENDED_VERSION)
  )
}

/** Returns the minor upgrade that a restore makes final, if any. */
export const upgradeCompletedByRestore = (
  situation: RestoreSituation,
  snapshot: ChosenSnapshot,
): CompletedUpgrade | undefined => {
  const [from, to] = [minorBeforeRestore(situation, snapshot), situation.desired.release.version]
  return from !== '' && compareMinors(to, `${from}.0`) > 0 ? { from, to, removed: [] } : undefined
}

/** Reports a restore that would give all members a release which `stop-after` holds back. */
export const stopAfterFindings = (
  situation: RestoreSituation,
  snapshot: ChosenSnapshot,
): readonly Finding[] => {
  const { desired, observed } = situation
  if (!holdsMembersBack(desired, observed)) return []
  const { version } = desired.release
  const withoutVersion = { ...desired, release: { ...desired.release, version: '' } }
  const fallback = restoreVersion({ ...situation, desired: withoutVersion }, snapshot)
  // To undo the upgrade, advise the release chosen without `version`, or a patch of it that can restore.
  const undoVersion = canBumpRevision(fallback) ? fallback : (BEST_PATCH[minorOf(fallback)] ?? fallback)
  const canDowngrade = isDowngrade([version], undoVersion)
  const undoAdvice = canDowngrade ? `restore with version ${undoVersion}` : undefined
  const upgrade = upgradeCompletedByRestore(situation, snapshot)
  if (upgrade) {
    const advice = minorOf(undoVersion) === upgrade.from ? undoAdvice : undefined
    return [stopAfterExceededFinding(upgrade, version, advice)]
  }
  // A patch upgrade is refused only if it can be undone by a restore with the installed release.
  return when(canDowngrade && undoVersion === installedRelease(situation, snapshot), {
    kind: 'stage-cannot-pause',
    about: aboutInput('stop-after'),
    problem: `cannot pause a restore, which would upgrade every member to ${version}`,
    next: `to complete the upgrade, run without stop-after; to undo it, ${undoAdvice}`,
    advice: { set: { 'stop-after': '' } },
  })
}

const nextMinor = (minor: string): string => `3.${Number(minor.split('.')[1]) + 1}`

/** Reports a release that must not be started on this snapshot. */
export const releaseFindings = (
  version: string,
  { minor }: Pick<ChosenSnapshot, 'minor'>,
): readonly Finding[] => {
  const adviceForMinor = (targetMinor: string): string =>
    `set version to ${BEST_PATCH[targetMinor] ?? targetMinor}` +
    (targetMinor === '3.5' && minor === '3.4'
      ? `; ${BEST_PATCH[minor]} would do too, but 3.4 is at its end of life`
      : '')
  const about = aboutInput('version')
  const minorsAhead = parseVersion(`${minor}.0`) ? compareMinors(version, `${minor}.0`) : 0
  if (minorsAhead < 0) {
    const problem = `etcd ${version} is older than the snapshot, which comes from etcd ${minor}`
    return [{ kind: 'snapshot-too-new', about, problem, next: adviceForMinor(minor) }]
  }
  if (minorsAhead > 1) {
    const problem = `etcd ${version} would skip a minor release: the snapshot comes from etcd ${minor}`
    const next =
      nextMinor(minor) in BEST_PATCH
        ? adviceForMinor(nextMinor(minor))
        : `restore it manually with etcd ${minor}, upgrade that cluster to 3.3 or later, and take a new snapshot`
    return [{ kind: 'snapshot-too-old', about, problem, next }]
  }
  return when(!canBumpRevision(version), {
    kind: 'release-cannot-bump',
    about,
    problem: `etcd ${version} cannot raise the revision of a snapshot, so clients would see it go backwards`,
    next: adviceForMinor(minorOf(version) === '3.4' && minor === '3.4' ? '3.5' : minorOf(version)),
  })
}
