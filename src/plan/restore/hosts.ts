/**
 * Decides which files the hosts of a restore get, and checks that they can take the data. `host.adopted` is
 * set if another tool set up the host's member, and `layout.adopted` if the member is to keep that tool's
 * unit and paths.
 */
import { shell } from '../../advised-command.js'
import type { ChosenSnapshot } from '../../cluster/data/snapshots.js'
import {
  type Desired,
  desiredFor,
  stayingAndLeavingMembers,
  layoutOf,
  setsEtcdArgs,
  setsSystemdSettings,
} from '../../cluster/desired.js'
import type { Member } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import { parentOf, walDirFlag } from '../../cluster/paths.js'
import { QUOTA_FLAG, quotaFor } from '../../etcd/settings/quota.js'
import { unitSettings } from '../../etcd/settings/settings.js'
import { directoryInputs } from '../../etcd/unit/found-start.js'
import { hasAddressesOf, inputsFromUnit, settingsFromUnit } from '../../etcd/unit/read-unit.js'
import { readCertificate } from '../../pki/certificate.js'
import { unsafeDataDirectoryFindings } from '../adopted/remarks.js'
import { newMemberFindings, reachabilityFindings } from '../bootstrap/bootstrap.js'
import { stoppedEtcdEvidence, classifyHost, hasRetiredUnit } from '../bootstrap/evidence.js'
import { checkHost } from '../checks/checks.js'
import { settingsCheck } from '../checks/environment.js'
import { mustKeepCertificate } from '../checks/issuer-change.js'
import { inheritedListenerFindings } from '../checks/plain-listeners.js'
import { differencesOf, directoryDifferences } from '../differences/differences.js'
import { unitForExistingMember } from '../differences/unit.js'
import { type HostFinding, when, withSubject } from '../findings.js'
import { otherEtcdsBeforeBootstrap } from '../other-etcds/other-etcds.js'
import { otherServiceFindings } from '../other-etcds/other-services.js'
import { aboutMembers, type Aspect, type Finding } from '../plan.js'
import { needsRelease } from '../stages/bootstrap.js'
import type { FirstStartHost } from '../stages/planned-work.js'
import { hostOf } from '../state/hosts.js'
import {
  lacksRelease,
  planReleaseChange,
  type ReleaseChange,
  releaseChangeFindings,
} from './adopted-release.js'
import { restoreRecordOn, type RestoreSituation } from './old-cluster.js'
import { restoreSpaceFindings } from './space.js'

/** A member of the restored cluster, with the files that its host lacks. */
export interface RestoredHost extends FirstStartHost {
  /** The text of the unit that it starts with. */
  readonly unit: string
  /** Absent unless the member is adopted and gets another release. */
  readonly releaseChange?: ReleaseChange | undefined
  /** True if the host's CA file differs from `ca-cert`, so its TLS files are not changed. */
  readonly hasOtherCa: boolean
  /** The quota of its database in bytes. */
  readonly quota: number
}

export const nextStartValue = (host: HostObserved, flag: string): string | undefined =>
  unitSettings(host)?.get(flag).value

/**
 * Checks whether a host's unit is retired (left over from a removed member), and has other data directories
 * than the inputs. That happens if the other members' data was moved later.
 */
const hasOutdatedRetiredUnit = ({ layout }: Desired, host: HostObserved): boolean =>
  hasRetiredUnit(host) &&
  (nextStartValue(host, 'data-dir') !== layout.dataDir ||
    (nextStartValue(host, 'wal-dir') ?? '') !== walDirFlag(layout))

/**
 * Returns the unit and quota with which a restored member starts, and the files that its host lacks. A
 * restore often has few inputs, so it changes no CA and no file of another tool. An etcd-deploy unit is
 * rewritten only if it is retired and outdated, if the name, address or a port changes, or if `etcd-args` or
 * `systemd-settings` is set.
 */
export const planRestoredHost = (
  { desired, observed }: RestoreSituation,
  member: Member,
  now: Date,
): RestoredHost => {
  const host = hostOf(observed, member)
  const currentUnit = host.service.unit?.text ?? ''
  const unchanged = { member, host, unit: currentUnit, quota: quotaFor(nextStartValue(host, QUOTA_FLAG)) }
  if (layoutOf(desired, member).adopted) {
    const { version } = desired.release
    const releaseChange = lacksRelease(host, version) ? planReleaseChange(host, version) : undefined
    return { ...unchanged, releaseChange, differences: releaseChange?.differences ?? [], hasOtherCa: false }
  }
  const keepsAddress =
    nextStartValue(host, 'advertise-client-urls') === member.clientUrl && hasAddressesOf(currentUnit, member)
  const keepsUnit =
    !hasOutdatedRetiredUnit(desired, host) &&
    !setsEtcdArgs(desired.etcd) &&
    !setsSystemdSettings(desired.etcd) &&
    nextStartValue(host, 'name') === member.name &&
    keepsAddress &&
    nextStartValue(host, 'listen-peer-urls')?.endsWith(`:${desired.etcd.peerPort}`) === true
  // Plan for the host as it will be when the member starts: it has the restored data, and no process.
  const unit = keepsUnit
    ? currentUnit
    : unitForExistingMember(desired, member, { ...host, hasMemberData: true }, undefined)
  const allDifferences = differencesOf(
    desired,
    member,
    { ...host, process: undefined },
    { phase: 'starting', unit, now },
  ).filter(({ aspect }) => aspect !== 'certificate' || !mustKeepCertificate(desired, observed, member, now))
  const hasOtherCa =
    currentUnit !== '' && host.files.ca !== undefined && allDifferences.some(({ aspect }) => aspect === 'ca')
  const canIssueCertificates = !hasOtherCa && desired.certificates.caPem !== ''
  const destroyedHadAddress = currentUnit === '' && hasAddressesOf(host.destroyed?.unitText ?? '', member)
  // Without a CA to issue new ones, a complete and unexpired set of TLS files stays at the same address.
  const keepsTlsFiles =
    !canIssueCertificates &&
    (keepsAddress || destroyedHadAddress) &&
    !hasExpiredCertificate(host, now) &&
    Object.values(host.files).every((file) => file !== undefined)
  return {
    ...unchanged,
    ...(!keepsUnit && { unit, quota: settingsFromUnit(unit).quota }),
    hasOtherCa,
    differences: allDifferences.filter(({ aspect }) => !(keepsTlsFiles && TLS_ASPECTS.includes(aspect))),
  }
}

/**
 * The stage `restore-prove` would not notice an expired server or peer certificate, because it uses other
 * certificates.
 */
const hasExpiredCertificate = ({ files }: HostObserved, now: Date): boolean =>
  [files.serverCertificate, files.peerCertificate].some(
    (file) => (readCertificate(file?.text ?? '')?.notAfter ?? now) < now,
  )

const TLS_ASPECTS: readonly Aspect[] = ['ca', 'certificate', 'modes']

/** Reports hosts that need a certificate which this run cannot issue, or the others would not accept. */
export const certificateFindings = (
  { certificates, mode }: Desired,
  hosts: readonly RestoredHost[],
): readonly Finding[] => {
  const otherCaHost = hosts.find(({ hasOtherCa }) => hasOtherCa)
  const canSign = mode === 'plan' ? certificates.caPem !== '' : certificates.issuerPem !== undefined
  if (canSign && otherCaHost === undefined) return []
  return hosts.flatMap(({ member, differences }) => {
    const tlsDifference = differences.find(({ aspect }) => TLS_ASPECTS.includes(aspect))
    if (tlsDifference === undefined) return []
    return {
      kind: 'certificate-needed' as const,
      about: aboutMembers(member.name),
      problem: `needs a new certificate: ${tlsDifference.detail}`,
      next: otherCaHost
        ? `set ca-cert to the CA file of ${otherCaHost.member.name}: a restore does not change the CA`
        : 'set ca-cert, and ca-key or ca-sign-command',
    }
  })
}

/** Checks whether a host needs files or directories before it can take the restored data. */
export const isUnprepared = (desired: Desired, { member, host, differences }: RestoredHost): boolean =>
  differences.length > 0 ||
  (!layoutOf(desired, member).adopted && directoryDifferences(desired, host).length > 0)

/**
 * Reports members that a restore cannot change: they run in a container, or the inputs would change an
 * adopted layout. This check can run before the restore reads anything else from the hosts.
 */
export const unchangeableFindings = ({
  desired,
  observed,
}: Pick<RestoreSituation, 'desired' | 'observed'>): readonly Finding[] =>
  observed.hosts.flatMap((host) => {
    const { member, container, adopted } = host
    return withSubject(aboutMembers(member), [
      ...unsafeDataDirectoryFindings(host),
      ...when(container !== undefined, {
        kind: 'not-ours-to-change',
        problem: `is run by ${container}, which this action cannot stop and start`,
        next: 'restore it with the tool that runs it, restore to other hosts, or use restore-keys',
      }),
      ...when(adopted && !layoutOf(desired, { name: member }).adopted, {
        kind: 'restore-keeps-layout',
        problem: 'has an adopted layout, which a restore does not change',
        next: 'leave layout out, and deploy with it afterwards',
        advice: { set: { layout: '' } },
      }),
    ])
  })

/**
 * Reports other etcd services whose data or ports a restore would use. Call it before the check of `confirm`,
 * or the plan would ask to confirm their cluster's ID.
 */
export const ownershipFindings = ({ desired, observed }: RestoreSituation): readonly Finding[] =>
  stayingAndLeavingMembers(desired).flatMap((member) => {
    const host = hostOf(observed, member)
    // A leaving host starts nothing. Only its data is moved aside.
    if (!desired.members.includes(member) && !host.hasMemberData) return []
    const findings = otherServiceFindings(desiredFor(desired, member), member, host)
    return withSubject(aboutMembers(member.name), findings)
  })

/** If a restored member keeps its unit, applies deploy's check for unsafe settings to that unit. */
export const existingUnitFindings = (
  { desired, observed }: RestoreSituation,
  { member, host, unit }: RestoredHost,
): readonly HostFinding[] =>
  unit === host.service.unit?.text
    ? settingsCheck.find({ desired: desiredFor(desired, member), observed, host, tasks: new Set(['start']) })
    : []

/** Reports everything on the hosts that would make a restore fail half-way. */
export const restoreHostFindings = (
  situation: RestoreSituation,
  snapshot: ChosenSnapshot,
  now: Date,
): readonly Finding[] => {
  const { desired, observed } = situation
  // For a member that is not adopted, `ourLayoutRestoreFindings` checks the installation.
  const getsOtherRelease = (member: Member): boolean =>
    lacksRelease(hostOf(observed, member), desired.release.version)
  const checkStayingMember = (member: Member): readonly HostFinding[] => [
    ...(layoutOf(desired, member).adopted
      ? adoptedRestoreFindings(situation, member, now)
      : ourLayoutRestoreFindings(situation, member, now)),
    ...checkHost({
      desired: desiredFor(desired, member),
      observed,
      host: hostOf(observed, member),
      tasks: new Set(['restore', ...when(getsOtherRelease(member), 'install' as const)]),
    }),
    ...releaseChangeFindings(situation, hostOf(observed, member), snapshot),
  ]
  const withBudget = (member: Member): readonly HostFinding[] => {
    const installsRelease = needsRelease(planRestoredHost(situation, member, now))
    const shortages = restoreSpaceFindings(situation, member, snapshot, installsRelease)
    // The other checks know only a part of what the restore writes, so their figures would be too low.
    const others = checkStayingMember(member).filter(
      ({ kind }) => kind !== 'no-space' || shortages.length === 0,
    )
    return [...others, ...shortages]
  }
  return [
    ...stayingAndLeavingMembers(desired).flatMap((member) =>
      withSubject(aboutMembers(member.name), [
        ...restoreDirectoryFindings(situation, member),
        ...(desired.members.includes(member) ? withBudget(member) : []),
      ]),
    ),
    ...reachabilityFindings(desired.members, observed),
  ]
}

const restoreDirectoryFindings = (
  { desired, observed, hostFacts }: RestoreSituation,
  member: Member,
): readonly HostFinding[] => {
  const [layout, host] = [layoutOf(desired, member), hostOf(observed, member)]
  const { unrenamable = [], unwritable = [] } = hostFacts.find((facts) => facts.member === member.name) ?? {}
  const { serviceUser, adopted } = layout
  const settings = adopted ? undefined : unitSettings(host)
  const inUnit = settings && {
    ...directoryInputs(settings),
    walDir: nextStartValue(host, 'wal-dir') ?? '',
    serviceUser: inputsFromUnit(host.service.unit?.text ?? '').serviceUser,
  }
  const wanted = { ...layout, walDir: walDirFlag(layout) }
  const inputs = {
    binDir: 'bin-dir',
    caDir: 'ca-dir',
    dataDir: 'data-dir',
    walDir: 'wal-dir',
    serviceUser: 'service-user',
  }
  const changed = (Object.keys(inputs) as (keyof typeof inputs)[]).filter(
    (key) => inUnit && inUnit[key] !== wanted[key] && !hasOutdatedRetiredUnit(desired, host),
  )
  return [
    ...when(changed.length > 0, {
      kind: 'restore-keeps-places',
      problem: `its unit has another ${changed.map((key) => inputs[key]).join(' and ')}, which a restore does not change`,
      next: haveSameDirectories(observed.hosts)
        ? 'restore with the values in the unit, and deploy the new ones afterwards'
        : 'the members have different directories: first deploy with move-data; if the cluster cannot run, stop etcd on this host, leave it out of hosts and list its member in gone-members',
    }),
    ...unrenamable.map((path) => ({
      kind: 'data-not-renamable' as const,
      problem: `${path} is a link or a mount point, so it cannot be renamed`,
      next: `mount or link that disk at ${parentOf(path)} instead, or restore to other hosts`,
    })),
    // Unwritable directories matter only if another tool chose them. A restore creates and corrects ours.
    ...(host.adopted || (host.hasMemberData && layout.inheritsDirectories) ? unwritable : []).map((path) => ({
      kind: 'not-writable' as const,
      problem: `the user ${serviceUser} cannot write to ${path}`,
      next: `mount its disk, or run ${shell`install -d -m 700 -o ${serviceUser} ${path}`} there`,
    })),
  ]
}

/** The directories differ between members after an interrupted data move. */
const haveSameDirectories = (hosts: readonly HostObserved[]): boolean => {
  const inUse = hosts.filter((host) => host.service.unit && !hasRetiredUnit(host))
  return ['data-dir', 'wal-dir'].every(
    (flag) => new Set(inUse.map((host) => nextStartValue(host, flag))).size < 2,
  )
}

const ourLayoutRestoreFindings = (
  situation: RestoreSituation,
  member: Member,
  now: Date,
): readonly HostFinding[] => {
  const { desired, observed } = situation
  const { service, hasMemberData } = hostOf(observed, member)
  // An existing member or an earlier restore explains files in the data directories.
  const expectsFiles = service.unit !== undefined || restoreRecordOn(situation, member.name) !== undefined
  const asNewMember = newMemberFindings(desired, observed, member, { expectsFiles })
  const forExistingUnit = existingUnitFindings(situation, planRestoredHost(situation, member, now))
  const findings = [
    ...asNewMember,
    ...inheritedListenerFindings(desired, member),
    ...forExistingUnit.filter(({ kind }) => !asNewMember.some((one) => one.kind === kind)),
  ]
  if (findings.length > 0 || hasMemberData || expectsFiles) return findings
  const evidence =
    stoppedEtcdEvidence(desired, observed, member, otherEtcdsBeforeBootstrap) ??
    classifyHost(desired, observed, member)
  return when(evidence.kind === 'foreign', {
    kind: 'other-etcd',
    problem: evidence.clause,
    next: evidence.next ?? 'choose another host',
  })
}

const adoptedRestoreFindings = (
  { desired, observed }: RestoreSituation,
  member: Member,
  now: Date,
): readonly HostFinding[] => {
  const host = hostOf(observed, member)
  if (host.adopted === undefined) {
    const problem = 'has no etcd service, and the other members were set up by another tool'
    const next = 'restore without this host, then add it with deploy'
    return [{ kind: 'restore-needs-service', problem, next }]
  }
  return [
    ...checkHost({ desired: desiredFor(desired, member), observed, host, tasks: new Set(['start']) }),
    ...when(hasExpiredCertificate(host, now), {
      kind: 'certificate-expired',
      problem: 'its certificate has expired, so the restored members could not connect',
      next: 'renew it first',
    }),
  ]
}
