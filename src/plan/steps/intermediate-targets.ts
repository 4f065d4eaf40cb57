/** Lists the targets that a cluster passes through: intermediate releases, and the steps of a CA rotation. */

import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import type { TargetState, TargetCertificates } from '../../cluster/target.js'
import { compareMinors, isDowngrade, minorOf } from '../../cluster/version.js'
import { TEMPORARY_SNAPSHOT_COUNT } from '../../etcd/releases/upgrade-flags.js'
import { oldWalObstacle, MINOR_UPGRADES } from '../../etcd/releases/upgrade-rules.js'
import { hasOnlyLoggedV2Data, checkUpgrade } from '../../etcd/releases/upgrade.js'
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
  { certificates, adoptedLayouts }: TargetState,
  hosts: readonly HostObserved[],
  now: Date,
): readonly [TargetCertificates, ...TargetCertificates[]] | undefined => {
  // The CA files of another tool are never changed (adopted/certificates.ts).
  if (adoptedLayouts !== undefined) return undefined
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
export const targetPathTo = (request: TargetState, observed: Observed, now: Date): TargetPath => {
  const upgradesNone =
    request.stopAfter === 0 || (request.stopAfter === 'all-but-one' && request.members.length === 1)
  const releases: TargetPath = upgradesNone
    ? [request]
    : withTemporaryFlagRemoved(
        withV2LogCleared(upgradePath(request, observed), request, observed),
        request,
        observed,
      )
  const caSteps = caChangeSteps(request, observed.hosts, now)
  if (caSteps === undefined) return releases
  const [certificates, ...others] = caSteps
  const [first, ...between] = releases
  return [
    { ...first, certificates },
    ...between.map((target) => ({ ...target, certificates })),
    ...others.map((step) => ({ ...request, certificates: step })),
  ]
}

/**
 * Returns the intermediate releases that etcd's rules require (etcd/releases/upgrade-rules.ts), followed by
 * `request`. Returns only `request` if none is needed, or if no upgrade path is possible.
 */
const upgradePath = (request: TargetState, observed: Observed): TargetPath => {
  const { version } = request.release
  const from = observed.hosts.map((host) => ({
    member: host.member,
    version: currentVersionOf(host, observed.cluster),
  }))
  // A member that is down and cannot start on 3.6 is first started on the release of the others.
  const othersVersion =
    incompleteMemberListFindings(request, observed).length > 0 ? lowestReportedVersion(observed) : ''
  if (othersVersion !== '')
    return [{ ...request, release: { ...request.release, version: othersVersion } }, request]
  const directCheck = checkUpgrade({ from, to: version, flags: [] })
  const [, next = version] = directCheck.ok ? [] : directCheck.path
  // A member that is past the next release would need a downgrade, which a person must decide on.
  const isAhead = from.some((member) => compareMinors(member.version, next) > 0)
  if (directCheck.ok || isAhead || directCheck.path.at(-1) !== version) return [request]
  const [first, ...others] = directCheck.path.slice(1, -1).map((release, index, between) => ({
    ...request,
    release: { ...request.release, version: release },
    ...(needsFreshLog(release, between[index + 1] ?? version) && {
      etcd: withFrequentRaftSnapshots(request.etcd),
    }),
  }))
  return first === undefined ? [request] : [first, ...others, request]
}

/**
 * Adds a first target on the running 3.5 release if the next one is 3.6 and the members have v2 requests in
 * their log. Its restarts make them save a raft snapshot, which 3.6 then starts from. The target is not
 * repeated if it had no effect.
 */
const withV2LogCleared = (path: TargetPath, request: TargetState, observed: Observed): TargetPath => {
  const versions = observed.hosts.map((host) => currentVersionOf(host, observed.cluster))
  const version = versions.find((one) => !isDowngrade(versions, one)) ?? ''
  const isNeeded =
    hasOnlyLoggedV2Data(observed.upgrade?.v2 ?? []) &&
    minorOf(version) === '3.5' &&
    minorOf(path[0].release.version) === '3.6' &&
    !observed.hosts.every(hasTemporarySnapshotCount)
  if (!isNeeded) return path
  const release = {
    ...request.release,
    version,
    ...(versions.every((one) => one === version) && { isRetained: true as const }),
  }
  return [{ ...request, release, etcd: withFrequentRaftSnapshots(request.etcd) }, ...path]
}

/**
 * Adds a target that removes the temporary `--snapshot-count` before a staged upgrade. Otherwise each member
 * loses that flag with its upgrade, so those that `stop-after` holds back would keep it for days.
 */
const withTemporaryFlagRemoved = (path: TargetPath, request: TargetState, observed: Observed): TargetPath => {
  if (request.stopAfter === undefined) return path
  const [first, ...others] = path
  const previous = path.at(-2)
  const targetOn = (version: string): TargetState => ({
    ...request,
    release: { ...request.release, version },
  })
  if (previous?.etcd.args.includes(TEMPORARY_SNAPSHOT_COUNT))
    return [first, ...others.slice(0, -1), targetOn(previous.release.version), request]
  const [version = '', ...mixed] = currentVersionsOf(observed)
  const isLeftOver =
    previous === undefined &&
    mixed.length === 0 &&
    compareMinors(version, request.release.version) < 0 &&
    observed.hosts.some(hasTemporarySnapshotCount) &&
    !hasOnlyLoggedV2Data(observed.upgrade?.v2 ?? [])
  return isLeftOver ? [targetOn(version), request] : path
}

/**
 * Checks whether the upgrade from `release` to `next` needs a raft log without old entries, because `next`
 * fails to start on those that older releases may have left.
 */
const needsFreshLog = (release: string, next: string): boolean =>
  MINOR_UPGRADES.some(
    (hop) =>
      hop.from === minorOf(release) && hop.to === minorOf(next) && oldWalObstacle(hop, next) !== undefined,
  )

const withFrequentRaftSnapshots = (etcd: TargetState['etcd']): TargetState['etcd'] => ({
  ...etcd,
  args: [...etcd.args.filter(({ name }) => name !== TEMPORARY_SNAPSHOT_COUNT.name), TEMPORARY_SNAPSHOT_COUNT],
})
