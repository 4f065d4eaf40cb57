/** Compares one member with its target, and sorts the differences by whether they need a restart. */

import { shell } from '../../advised-command.js'
import { desiredFor } from '../../cluster/desired.js'
import type { Member } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import { unitPath } from '../../cluster/paths.js'
import type { TargetState } from '../../cluster/target.js'
import { atCurrentAddress } from '../../etcd/settings/settings.js'
import { ofMember } from '../../message.js'
import { memberCertificateRequest } from '../../pki/issue.js'
import { isTrustedBy } from '../../pki/trust.js'
import { adoptedChange } from '../adopted/differences.js'
import { hasOtherIssuer, type TrustCheck } from '../certificates/trust.js'
import type { MemberChange } from '../changes.js'
import { environmentFindings } from '../checks/environment.js'
import { foreignDataFindings, memberIdentityFindings } from '../checks/identity.js'
import { coversAddressesOf } from '../checks/issuer-change.js'
import {
  hasUnusableCertificate,
  uncoveredSourceAddresses,
  linksFixedByRestartOf,
  proxyReasons,
} from '../checks/links.js'
import { giveToRootAdvice } from '../checks/ownership-advice.js'
import { inheritedListenerFindings } from '../checks/plain-listeners.js'
import { differencesOf } from '../differences/differences.js'
import { unitChange } from '../differences/text-diff.js'
import { unitForExistingMember } from '../differences/unit.js'
import { type HostFinding, when } from '../findings.js'
import type { Aspect, FixedBy } from '../plan.js'
import type { RestartCause } from '../stage.js'
import { isAdopted } from '../state/adopted.js'
import { hostOf, isMemberDown } from '../state/hosts.js'
import { type MovedMember, movedReason } from '../state/moved-members.js'
import { currentVersionOf } from '../state/versions.js'

export interface ChangeContext {
  readonly trust: TrustCheck
  readonly now: Date
  /** Members whose restart also moves them to another address or peer port. Defaults to none. */
  readonly moved?: readonly MovedMember[]
}

/** Without the input `version`, the release is "retained": each member keeps the version that it has. */
export const memberChange = (
  desired: TargetState,
  observed: Observed,
  member: Member,
  context: ChangeContext,
): MemberChange => {
  const host = hostOf(observed, member)
  const { release } = desired
  const version = release.isRetained ? currentVersionOf(host, observed.cluster) : release.version
  const forMember = { ...desiredFor(desired, member), release: { ...release, version } }
  const change =
    forMember.layout.adopted && isAdopted(host)
      ? adoptedChange(forMember, observed, member, host, context)
      : changeInOurLayout(forMember, observed, member, context)
  return release.isRetained ? { ...change, keepsVersion: true } : change
}

/** Compares a member that has etcd-deploy's unit and paths, unlike one that was adopted from another tool. */
const changeInOurLayout = (
  desired: TargetState,
  observed: Observed,
  member: Member,
  { trust, now, moved = [] }: ChangeContext,
): MemberChange => {
  const host = hostOf(observed, member)
  const moves = moved.filter((entry) => entry.member.name === member.name)
  const status = observed.cluster?.statuses?.find((candidate) => candidate.member === member.name)
  const isActive = host.service.activeState === 'active'
  const unit = unitForExistingMember(desired, member, host, observed.cluster)
  const differences = differencesOf(desired, member, host, {
    phase: 'cluster',
    unit,
    now,
    reportedVersion: status?.version,
  })
  const reasonsFixedBy = (fix: FixedBy, aspects: readonly Aspect[]): readonly string[] =>
    differences.filter((one) => one.fixedBy === fix && aspects.includes(one.aspect)).map((one) => one.detail)
  const restartReasons = (...aspects: readonly Aspect[]) => reasonsFixedBy('restart', aspects)
  const liveReasons = (...aspects: readonly Aspect[]) => reasonsFixedBy('live-change', aspects)
  const certificateReasons = liveReasons('certificate')
  const isRejected =
    certificateReasons.length > 0 &&
    (hasUnusableCertificate(host, observed.hosts, now) || renewalCoversRejectedSources(desired, member, host))
  const lacksNewAddress = moves.length > 0 && !coversAddressesOf(member, observed)
  const renewal = decideRenewal(desired, host, certificateReasons, { trust, isRejected, lacksNewAddress })
  const replacesRejected = renewal.renewalReasons.length > 0 && isRejected
  // A process that waits for its peers needs no restart once they accept its certificate.
  const waitsForPeers = replacesRejected && host.process !== undefined
  // Without a quorum, a member that has exited is started with its new certificate, because nothing else can
  // be done first. A member that moves gets the certificate together with its new address.
  const startsWithNewCertificate =
    replacesRejected && host.process === undefined && observed.cluster === undefined && moves.length === 0
  // `atCurrentAddress` returns the same object if the member already has the requested addresses.
  const keepsAddress = atCurrentAddress(member, host) === member
  // A certificate for a new address cannot be verified at the old one, and may not cover it. So address and
  // certificate change in one restart.
  const renewsWithoutRestart = (isActive && keepsAddress) || waitsForPeers || startsWithNewCertificate
  const linkReasons = proxyReasons(desired, observed, member)
  const restartCauses = new Map<RestartCause, readonly string[]>(
    (
      [
        ['address', moves.flatMap(movedReason)],
        ['release', restartReasons('release')],
        ['unit', restartReasons('unit')],
        ['ca', restartReasons('ca')],
        // Without a process there is no connection to verify the certificate on, so the start does that.
        ['certificate', renewsWithoutRestart ? [] : renewal.renewalReasons],
        [
          'process',
          !isActive && renewsWithoutRestart ? [] : [...restartReasons('process', 'flags'), ...linkReasons],
        ],
      ] as const
    ).filter(([, reasons]) => reasons.length > 0),
  )
  const envFindings = environmentFindings(desired, member, host)
  const needsRestart = restartCauses.size > 0
  return {
    member,
    host,
    down: isMemberDown(observed, member),
    isCertRejected: replacesRejected && renewsWithoutRestart,
    isLeader: status?.isLeader ?? false,
    linksFixedByRestart: needsRestart ? linksFixedByRestartOf(desired, observed, member) : undefined,
    version: currentVersionOf(host, observed.cluster),
    restartCauses,
    fileFixReasons: liveReasons('modes', 'directories', 'boot', 'unit'),
    toolInstallReasons: liveReasons('tools'),
    renewalReasons: renewsWithoutRestart ? renewal.renewalReasons : [],
    findings: [
      ...memberIdentityFindings(desired, member, host, observed.cluster !== undefined || moves.length > 0),
      ...foreignDataFindings(desired, member, host, observed.cluster),
      ...renewal.findings,
      ...inheritedListenerFindings(desired, member),
      ...(needsRestart && envFindings.length > 0
        ? envFindings
        : dropInFindings(host, restartReasons('flags'))),
    ],
    unit: { member: member.name, text: unit },
    unitIfHeldBack: {
      member: member.name,
      text: restartCauses.has('unit') ? (host.service.unit?.text ?? '') : unit,
    },
    unitFiles: differences.some(({ aspect }) => aspect === 'unit') ? [unitChange(desired, host, unit)] : [],
    warnings: [
      ...(needsRestart ? [] : envFindings).map(({ problem, next, advisedFlags }) => ({
        text: `${member.name} would not come back from its next restart: ${problem}; ${next}`,
        advisedFlags,
      })),
      ...writableUnitWarnings(desired, host).map((warning) => ofMember(member.name, warning)),
    ],
    notes: [...renewal.notes, ...dropInNotes(desired, host)].map((note) => ofMember(member.name, note)),
  }
}

const writableUnitWarnings = ({ layout }: TargetState, { service }: HostObserved): readonly string[] => {
  // The unit of a masked service is a link to /dev/null.
  if (service.unit === undefined || service.loadState === 'masked') return []
  const [{ mode, owner }, path] = [service.unit, unitPath(layout)]
  return when(
    owner !== 'root' || (Number.parseInt(mode, 8) & 0o002) !== 0,
    `${path} has mode 0${mode} and belongs to ${owner}, so another user could have systemd run anything as root; ${giveToRootAdvice(path)}`,
  )
}

const renewalCoversRejectedSources = (
  { members, certificates }: TargetState,
  member: Member,
  host: HostObserved,
): boolean => {
  const uncovered = uncoveredSourceAddresses(host)
  const { ips } = memberCertificateRequest({ member, members, certificates }).sans
  return uncovered.length > 0 && uncovered.every((address) => ips.includes(address))
}

/** Reports differing `flags` if a drop-in may set them. It is never edited, so a restart would not help. */
const dropInFindings = (
  { service: { dropIns = [], needsReload } }: HostObserved,
  flags: readonly string[],
): readonly HostFinding[] =>
  dropIns.length === 0 || needsReload
    ? []
    : flags.map((detail) => ({
        kind: 'drop-in-sets-flags',
        problem: `${detail}, which a restart would not change: ${dropIns.join(', ')} may set them`,
        next: `move what is set there to etcd-args, delete the file and run ${shell`systemctl daemon-reload`}`,
        advisedFlags: [],
      }))

const dropInNotes = (
  { etcd }: TargetState,
  { service: { dropIns = [] } }: HostObserved,
): readonly string[] => {
  const precedence = etcd.systemdSettings?.length ? '; it takes precedence over systemd-settings' : ''
  return when(dropIns.length > 0, `${dropIns.join(', ')} changes its unit, and stays as it is${precedence}`)
}

const NO_MOVE_DURING_ROTATION: HostFinding = {
  kind: 'new-address-not-in-certificate',
  problem: 'needs a certificate for its new address, and none is renewed during a CA rotation',
  next: 'once every client trusts the new CA, first finish the rotation (ca-rotation: finish), with the earlier addresses',
  advice: { asBefore: ['hosts'], set: { 'ca-rotation': 'finish' }, isFirst: true },
}

interface RenewalDecision {
  readonly renewalReasons: readonly string[]
  readonly notes: readonly string[]
  readonly findings: readonly HostFinding[]
}

interface RenewalContext {
  readonly trust: TrustCheck
  readonly isRejected: boolean
  /** The member moves to an address that its certificate does not cover. */
  readonly lacksNewAddress: boolean
}

/**
 * Decides whether a certificate that is due is renewed now or later, or blocks the plan. Renewal waits until
 * every member trusts the signing CA. Unless the certificate is already rejected, it also waits until clients
 * have had time to trust a new CA. A rejected or untrusted certificate that must wait blocks the plan.
 */
const decideRenewal = (
  { certificates }: TargetState,
  host: HostObserved,
  reasons: readonly string[],
  { trust, isRejected, lacksNewAddress }: RenewalContext,
): RenewalDecision => {
  const noRenewal = { renewalReasons: [], notes: [], findings: [] }
  if (reasons.length === 0) return noRenewal
  const isPaused =
    certificates.caChange?.step === 'trust' ||
    (certificates.rotation !== 'finish' && hasOtherIssuer(certificates, host))
  const waitsForClients = isPaused && !isRejected
  if (trust.mayRenew && !waitsForClients) return { ...noRenewal, renewalReasons: reasons }
  if (waitsForClients && lacksNewAddress) return { ...noRenewal, findings: [NO_MOVE_DURING_ROTATION] }
  const certificate = host.files.serverCertificate?.text ?? ''
  const isStillUsable = !isRejected && isTrustedBy(certificate, certificates.caPem)
  const until = waitsForClients
    ? 'until members get certificates from the new CA'
    : 'in this run, and is renewed by the next'
  if (isStillUsable) return { ...noRenewal, notes: [`its certificate stays ${until}: ${reasons.join('; ')}`] }
  const problem = `${reasons.join('; ')}, and not every member trusts the CA that would sign a new certificate`
  return { ...noRenewal, findings: [{ kind: 'issuer-not-trusted', problem, next: trust.remedy }] }
}
