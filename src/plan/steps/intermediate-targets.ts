/**
 * Lists the states (targets) that a cluster passes through: intermediate releases, and the steps of a CA
 * rotation. Some targets set a temporary, low `--snapshot-count`, so that members save a raft snapshot.
 */
import { clusterPolicy } from '../../cluster/layout-policy.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import type { TargetState, TargetCertificates } from '../../cluster/target.js'
import { compareMinors, highestVersion, isDowngrade, minorOf } from '../../cluster/version.js'
import { TEMPORARY_SNAPSHOT_COUNT } from '../../etcd/releases/upgrade-flags.js'
import { oldWalObstacle, MINOR_UPGRADES } from '../../etcd/releases/upgrade-rules.js'
import { hasOnlyLoggedV2Data, checkUpgrade, pathBetween } from '../../etcd/releases/upgrade.js'
import { otherCasInAll, isTrustedBy } from '../../pki/trust.js'
import { hasTemporarySnapshotCount } from '../release/raft-snapshots.js'
import { incompleteMemberListFindings, lowestReportedVersion } from '../release/upgrade.js'
import { currentVersionOf, currentVersionsOf } from '../state/versions.js'

/**
 * Returns the steps of a CA rotation: members trust both CAs, get new certificates, and then trust only the
 * new CA. The steps are separate because etcd reads its CA file only at the start
 * (client/pkg/transport/listener.go). Clients must trust the new CA before the second step, so only the first
 * is returned unless `ca-rotation` is `finish`. Returns undefined if no old CA has to be dropped.
 */
export const caChangeSteps = (
  target: TargetState,
  hosts: readonly HostObserved[],
  now: Date,
): readonly [TargetCertificates, ...TargetCertificates[]] | undefined => {
  if (!clusterPolicy(target).setsCa) return undefined
  const { certificates } = target
  const oldPem = oldCas(certificates.caPem, hosts, now)
  if (oldPem === '') return undefined
  const both = { ...certificates, caPem: certificates.caPem + oldPem }
  const trust: TargetCertificates = { ...both, caChange: { step: 'trust', oldPem } }
  if (certificates.rotation !== 'finish') return [trust]
  return [
    trust,
    // Without `ca-key`, all that is known of the issuer is that it is in `ca-cert`.
    { ...both, issuerPem: certificates.issuerPem ?? certificates.caPem, caChange: { step: 'renew', oldPem } },
    { ...certificates, caChange: { step: 'drop', oldPem } },
  ]
}

/**
 * Returns the PEM of the CAs that every member's CA file has and `ca-cert` lacks. A CA that only some members
 * have is left out, so that it is neither spread nor brought back. An expired CA counts only while a member
 * still has a certificate from it.
 */
const oldCas = (caPem: string, hosts: readonly HostObserved[], now: Date): string => {
  if (caPem === '') return ''
  const bundles = hosts.map(({ files }) => files.ca?.text ?? '')
  const isInUse = (ca: string): boolean =>
    hosts.some(({ files }) => isTrustedBy(files.peerCertificate?.text ?? '', ca))
  return otherCasInAll(bundles, caPem)
    .filter(({ pem, notAfter }) => notAfter > now || isInUse(pem))
    .map(({ pem }) => pem)
    .join('')
}

/** The intermediate targets in order, followed by the requested one. */
export type TargetPath = readonly [TargetState, ...TargetState[]]

/**
 * Returns the states that the cluster passes through, in order. Some may be reached already. If the CA
 * changes too, members trust both CAs from the first rolling restart on. The old CA is dropped last, on the
 * final release.
 */
export const targetPathTo = (desired: TargetState, observed: Observed, now: Date): TargetPath => {
  // `stop-after` limits how many members get the new release.
  const upgradesNone =
    desired.stopAfter === 0 || (desired.stopAfter === 'all-but-one' && desired.members.length === 1)
  const releases: TargetPath = upgradesNone ? [desired] : releasePath(desired, observed)
  const caSteps = caChangeSteps(desired, observed.hosts, now)
  if (caSteps === undefined) return releases
  const [certificates, ...others] = caSteps
  const [first, ...between] = releases
  return [
    { ...first, certificates },
    ...between.map((target) => ({ ...target, certificates })),
    ...others.map((step) => ({ ...desired, certificates: step })),
  ]
}

const releasePath = (desired: TargetState, observed: Observed): TargetPath => {
  const path = addV2CleanupTarget(upgradePath(desired, observed), desired, observed)
  return addFlagRemovalTarget(path, desired, observed)
}

/**
 * Returns the intermediate releases that etcd's rules require (etcd/releases/upgrade-rules.ts), followed by
 * `desired`. Returns only `desired` if none is needed, or if no upgrade path is possible.
 */
const upgradePath = (desired: TargetState, observed: Observed): TargetPath => {
  const { version } = desired.release
  const from = observed.hosts.map((host) => ({
    member: host.member,
    version: currentVersionOf(host, observed.cluster),
  }))
  // 3.6 cannot start on an incomplete member list in the database, and only a running member's list can be
  // completed. So a member that is down with such a list is first started on the release of the others.
  const hasDownMemberToRepair = incompleteMemberListFindings(desired, observed).length > 0
  const othersVersion = hasDownMemberToRepair ? lowestReportedVersion(observed) : ''
  if (othersVersion !== '') return [onVersion(desired, othersVersion), desired]
  const directCheck = checkUpgrade({ from, to: version, flags: [] })
  const [, next = version] = directCheck.ok ? [] : directCheck.path
  // A member that is past the next release would need a downgrade, which a person must decide on.
  const isAhead = from.some((member) => compareMinors(member.version, next) > 0)
  if (directCheck.ok || isAhead || directCheck.path.at(-1) !== version) return [desired]
  const newest = highestVersion(from.map((member) => member.version)) ?? ''
  const between = directCheck.path
    .slice(1, -1)
    .map((release) => (canReplace(newest, release, version) ? newest : release))
  const [first, ...others] = between.map((release, index) => ({
    ...onVersion(desired, release),
    ...(needsFreshWal(release, between[index + 1] ?? version) && {
      etcd: withFrequentRaftSnapshots(desired.etcd),
    }),
  }))
  return first === undefined ? [desired] : [first, ...others, desired]
}

/**
 * Checks whether `running`, which some members have reached, can replace the later patch `intermediate` on
 * the way to `final`. An interrupted step then ends on the release that it began with, even if BEST_PATCH has
 * been raised since: it needs no other archive or second restart, and crashes on that release still block it.
 */
const canReplace = (running: string, intermediate: string, final: string): boolean => {
  const [, next = ''] = pathBetween(running, final)
  return (
    minorOf(running) === minorOf(intermediate) &&
    isDowngrade([intermediate], running) &&
    compareMinors(next, running) > 0
  )
}

/**
 * Adds a first target on the running 3.5 release if the next one is 3.6 and the members have v2 requests in
 * their WAL. Its restarts make them save a raft snapshot, which 3.6 then starts from. If all members already
 * have the temporary `--snapshot-count`, that has been tried, so no target is added.
 */
const addV2CleanupTarget = (path: TargetPath, desired: TargetState, observed: Observed): TargetPath => {
  const versions = observed.hosts.map((host) => currentVersionOf(host, observed.cluster))
  const version = highestVersion(versions) ?? ''
  const isNeeded =
    hasOnlyLoggedV2Data(observed.upgrade?.v2 ?? []) &&
    minorOf(version) === '3.5' &&
    minorOf(path[0].release.version) === '3.6' &&
    !observed.hosts.every(hasTemporarySnapshotCount)
  if (!isNeeded) return path
  const release = {
    ...desired.release,
    version,
    ...(versions.every((one) => one === version) && { isRetained: true as const }),
  }
  return [{ ...desired, release, etcd: withFrequentRaftSnapshots(desired.etcd) }, ...path]
}

/**
 * Adds a target that removes the temporary `--snapshot-count` if `stop-after` upgrades only some members.
 * A member normally loses that flag with its upgrade, so those that are held back would keep it for days.
 */
const addFlagRemovalTarget = (path: TargetPath, desired: TargetState, observed: Observed): TargetPath => {
  if (desired.stopAfter === undefined) return path
  const [first, ...others] = path
  const previous = path.at(-2)
  if (previous?.etcd.args.includes(TEMPORARY_SNAPSHOT_COUNT))
    return [first, ...others.slice(0, -1), onVersion(desired, previous.release.version), desired]
  const [version = '', ...otherVersions] = currentVersionsOf(observed)
  const hasFlagFromEarlierRun =
    previous === undefined &&
    otherVersions.length === 0 &&
    compareMinors(version, desired.release.version) < 0 &&
    observed.hosts.some(hasTemporarySnapshotCount) &&
    !hasOnlyLoggedV2Data(observed.upgrade?.v2 ?? [])
  return hasFlagFromEarlierRun ? [onVersion(desired, version), desired] : path
}

/**
 * Checks whether the upgrade from `release` to `next` needs a WAL without old entries, because `next`
 * fails to start on those that older releases may have left.
 */
const needsFreshWal = (release: string, next: string): boolean =>
  MINOR_UPGRADES.some(
    (upgrade) =>
      upgrade.from === minorOf(release) &&
      upgrade.to === minorOf(next) &&
      oldWalObstacle(upgrade, next) !== undefined,
  )

const onVersion = (target: TargetState, version: string): TargetState => ({
  ...target,
  release: { ...target.release, version },
})

const withFrequentRaftSnapshots = (etcd: TargetState['etcd']): TargetState['etcd'] => ({
  ...etcd,
  args: [...etcd.args.filter(({ name }) => name !== TEMPORARY_SNAPSHOT_COUNT.name), TEMPORARY_SNAPSHOT_COUNT],
})
