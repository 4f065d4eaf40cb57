/**
 * Compares an adopted member (one that another tool installed) with the inputs that are set. A single systemd
 * drop-in of ours applies both the release and the settings; the fields `unit` and `override.unitText` hold
 * its text. `release.isRetained` means that each member keeps its version, usually as none was requested.
 */
import { type EtcdFlag, isInputSet, type Layout } from '../../cluster/desired.js'
import { isPlainUrl, type Member } from '../../cluster/member.js'
import type { Observed } from '../../cluster/observed.js'
import { overridePaths, unitName } from '../../cluster/paths.js'
import type { TargetState } from '../../cluster/target.js'
import { compareMinors, highestVersion } from '../../cluster/version.js'
import { type DropInPlan, planDropIn, startAfterDropIn } from '../../etcd/drop-in/drop-in.js'
import { memberFlags } from '../../etcd/flags/flags.js'
import { runningSettings } from '../../etcd/settings/settings.js'
import { snapshotTool } from '../../etcd/storage/data.js'
import { foreignSettings } from '../../etcd/unit/foreign-start.js'
import { type Message, ofMember } from '../../message.js'
import type { MemberChange } from '../changes.js'
import { forceFlagFindings } from '../checks/environment.js'
import { foreignDataFindings } from '../checks/identity.js'
import { hasUnusableCertificate } from '../checks/links.js'
import { plainWildcardFindings } from '../checks/plain-listeners.js'
import { pendingEditFindings, restoresLostDropIn } from '../differences/pending-edits.js'
import { diffLines, sha256 } from '../differences/text-diff.js'
import { type HostFinding, when } from '../findings.js'
import type { FileChange } from '../plan.js'
import type { RestartCause } from '../stage.js'
import { tlsRequestFor } from '../state/added-tls.js'
import { type AdoptedMember, isAdopted, migrationAdviceSuffix, startConfigOf } from '../state/adopted.js'
import { hostOf } from '../state/hosts.js'
import { type MovedMember, movedReason } from '../state/moved-members.js'
import { clusterVersionOf, currentVersionOf, whyStartIsUnsafe } from '../state/versions.js'
import { adoptedRenewal } from './certificates.js'
import { flagsForPeers } from './lone-member.js'
import { layoutFindings, dropInRemarks, adoptedUnitWarnings } from './remarks.js'

/**
 * Plans our drop-in for an adopted member twice: with the inputs (`requested`), and as if no input were set
 * (`baseline`). If the member or its cluster is beyond the minor version that its files start, it has lost
 * the drop-in of an upgrade. The other tool's settings are then translated again.
 */
export const planDropIns = (
  desired: TargetState,
  member: Member,
  host: AdoptedMember,
  currentVersion: string,
  clusterVersion = '',
) => {
  const { layout, release, etcd } = desired
  const start = startConfigOf(host)
  const installed = host.binaries.etcd?.version || currentVersion
  const reached = highestVersion([currentVersion, clusterVersion]) ?? ''
  const lostVersion = compareMinors(installed, reached) < 0 ? reached : undefined
  const runningVersion = lostVersion ? installed : currentVersion
  const common = {
    dropInDir: overridePaths(layout).dir,
    runningVersion,
    lostVersion,
    adviceSuffix: migrationAdviceSuffix(host),
  }
  const metricsUrls = () =>
    memberFlags(desired, member).find(({ name }) => name === 'listen-metrics-urls')?.value
  const requested = planDropIn(start, {
    ...common,
    version: release.version,
    program: host.binaries.etcd?.version === release.version ? undefined : `${layout.binDir}/etcd`,
    args: etcd.args,
    clearsArgs: etcd.clearsArgs,
    systemdSettings: etcd.systemdSettings,
    peerFlags: desired.members.length === 1 ? flagsForPeers(member, host) : undefined,
    tls: tlsRequestFor(desired, host),
    metricsUrls: isInputSet(desired, 'metrics-urls') ? metricsUrls() : undefined,
    localHttpListener: isInputSet(desired, 'local-http-listener') ? etcd.localHttpListener : undefined,
  })
  return { requested, baseline: planDropIn(start, { ...common, version: runningVersion }) }
}

const dropInFingerprint = ({ changes, findings, program }: DropInPlan): string =>
  JSON.stringify([changes, findings, program])

/**
 * Checks whether the inputs ask for a new drop-in: they change the planned one, or an input that is set is
 * not in effect. An edit to the other tool's files is never a reason by itself. If our drop-in hides such an
 * edit, the edit takes effect only when an input next causes a restart.
 */
const inputsAskForNewDropIn = (
  desired: TargetState,
  { requested, baseline }: ReturnType<typeof planDropIns>,
): boolean =>
  dropInFingerprint(requested) !== dropInFingerprint(baseline) ||
  // An interrupted upgrade across several releases can leave a temporary `--snapshot-count` in the drop-in.
  // Setting `version` must remove that flag, even if the member already runs that version.
  (requested.removesSnapshotCount === true &&
    desired.release.version !== '' &&
    !desired.release.isRetained) ||
  requested.unappliedInputs.some((input) =>
    input === 'etcd-args' ? desired.etcd.args.length > 0 : isInputSet(desired, input),
  )

/**
 * Returns the etcd settings that a member has under another tool's unit once the inputs are applied, with the
 * names that they have in its present release. Returns undefined if the member has or gets our unit.
 */
export const settingsUnderDropIn = (
  desired: TargetState,
  observed: Observed,
  member: Member,
): readonly EtcdFlag[] | undefined => {
  const host = hostOf(observed, member)
  if (!isAdopted(host) || desired.migrateLayout) return undefined
  const runningVersion = currentVersionOf(host, observed.cluster)
  // The last step of a migration to TLS: `peers` moves the peers to TLS, and `close` also ends plain HTTP.
  const finalTlsStep = desired.tls && ({ tlsStep: desired.tls === 'only' ? 'close' : 'peers' } as const)
  const target = { ...desired, ...finalTlsStep, release: { ...desired.release, version: runningVersion } }
  const plans = planDropIns(target, member, host, runningVersion)
  const files = inputsAskForNewDropIn(desired, plans) ? plans.requested.files : undefined
  const running = runningSettings(host)
  if (files === undefined && running !== undefined) return running.knownFlags
  const start = startConfigOf(host)
  const dropInDir = overridePaths(desired.layout).dir
  const settings = foreignSettings(files ? startAfterDropIn(start, dropInDir, files) : start)
  return settings.all.map(({ name, value = '' }) => ({ name, value }))
}

export const describeNewRelease = ({ binDir }: Layout, from: string | undefined, to: string): string =>
  `${from || 'etcd'} -> ${to}, in ${binDir}`

export const describeNewDropIn = (layout: Layout, { changes, program }: DropInPlan): string =>
  `${overridePaths(layout).dropIn}: ${changes.join(', ') || `it starts ${program}`}`

/**
 * Returns the reasons to restart an adopted member, keyed by what the restart changes: release, unit or
 * process. `dropInPlan` is undefined if our drop-in stays as it is.
 */
const restartCausesOf = (
  { layout, release: { version } }: TargetState,
  host: AdoptedMember,
  runningVersion: string,
  dropInPlan: DropInPlan | undefined,
) => {
  const installed = host.binaries.etcd?.version
  const { activeState, subState } = host.service
  const causes = new Map<RestartCause, readonly string[]>()
  if (installed !== version) causes.set('release', [describeNewRelease(layout, runningVersion, version)])
  if (dropInPlan?.files) causes.set('unit', [describeNewDropIn(layout, dropInPlan)])
  if (activeState !== 'active') causes.set('process', [`${unitName(layout)} is ${activeState} (${subState})`])
  else if (installed === version && runningVersion !== version)
    causes.set('process', [`its binary is ${version}, which it does not run yet`])
  return causes
}

const adoptedDataFindings = (
  { layout }: TargetState,
  { hasMemberData }: AdoptedMember,
): readonly HostFinding[] =>
  when(!hasMemberData, {
    kind: 'data-missing',
    problem: `holds no member data in ${layout.dataDir}`,
    next: 'bring its disk back (is it mounted?)',
  })

/** Compares an adopted member with `desired`, which must have that member's service name, user and paths. */
export const adoptedChange = (
  desired: TargetState,
  observed: Observed,
  member: Member,
  host: AdoptedMember,
  { now, moved: readdressed = [] }: { readonly now: Date; readonly moved?: readonly MovedMember[] },
): MemberChange => {
  const { release } = desired
  const { cluster, hosts } = observed
  const status = cluster?.statuses?.find((one) => one.member === member.name)
  const version = currentVersionOf(host, cluster)
  const { requested, baseline } = planDropIns(
    desired,
    member,
    host,
    version || release.version,
    clusterVersionOf(observed),
  )
  const keepsRelease = version === release.version && host.binaries.etcd?.version === version
  const dropInPlan =
    keepsRelease && !inputsAskForNewDropIn(desired, { requested, baseline }) ? undefined : requested
  const restartCauses = restartCausesOf(desired, host, version, dropInPlan)
  const addressReasons = readdressed.filter((one) => one.member.name === member.name).flatMap(movedReason)
  if (addressReasons.length > 0) restartCauses.set('address', addressReasons)
  const needsDropIn =
    whyStartIsUnsafe(observed, host) !== undefined || restoresLostDropIn(host, requested.overridden)
  const overridden = needsDropIn ? requested.overridden : undefined
  const restartBlockers = [...pendingEditFindings(host, overridden), ...forceFlagFindings(host)]
  const dropInMessages = dropInRemarks(host, version, dropInPlan ? undefined : baseline)
  const renewal = adoptedRenewal(desired, host, hosts, now)
  const isActive = host.service.activeState === 'active'
  // A member whose peers reject its certificate needs only a new one, and no restart, if its process is still
  // waiting for them. Without a quorum, the renewal also starts a member that has exited.
  const isCertRejected =
    renewal.renewalReasons.length > 0 &&
    hasUnusableCertificate(host, hosts, now) &&
    (host.process !== undefined || cluster === undefined)
  if (!isActive && isCertRejected) restartCauses.delete('process')
  if (!isActive && !isCertRejected && renewal.renewalReasons.length > 0)
    restartCauses.set('certificate', renewal.renewalReasons)
  const tool = snapshotTool(release.version)
  const lacksTool = keepsRelease && !release.isRetained && !host.binaries[tool]
  const peerFlags = desired.members.length === 1 ? flagsForPeers(member, host) : undefined
  const presentDropIn = host.adopted.override.unitText ?? ''
  const { dropIn = presentDropIn, config } = dropInPlan?.files ?? {}
  const withMember = (message: Message): Message => ofMember(member.name, message)
  return {
    member,
    host,
    down: !isActive || status === undefined,
    isCertRejected,
    isLeader: status?.isLeader ?? false,
    linksFixedByRestart: undefined, // The peer connections that a restart would repair.
    version,
    restartCauses,
    fileFixReasons: [],
    toolInstallReasons: when(lacksTool, `there is no ${tool}`),
    renewalReasons: restartCauses.has('certificate') ? [] : renewal.renewalReasons,
    findings: [
      ...adoptedDataFindings(desired, host),
      ...foreignDataFindings(desired, member, host, cluster), // Data that belongs to another cluster.
      ...layoutFindings(desired, host),
      ...renewal.findings,
      ...plainWildcardFindings(member, peerFlags ?? [], []),
      ...(dropInPlan?.findings ?? []),
      ...(restartCauses.size > 0 ? restartBlockers : []),
    ],
    unit: { member: member.name, text: dropIn, flags: requested.flags, config },
    unitIfHeldBack: { member: member.name, text: presentDropIn, flags: [] },
    unitFiles: restartCauses.has('unit') ? dropInFileChanges(host, dropIn, config) : [],
    warnings: [
      ...restartBlockers.map(({ problem, next, advisedFlags }) => ({
        text: `${problem}; ${next}`,
        advisedFlags,
      })),
      ...dropInMessages.warnings,
      ...renewal.warnings,
      ...when(
        peerFlags !== undefined && isPlainUrl(member.peerUrl),
        `new members need it at ${member.peerUrl}, without TLS: let only them reach that port, or anyone can read and write all data`,
      ),
      ...adoptedUnitWarnings(desired, host),
    ].map(withMember),
    notes: [...dropInMessages.notes, ...renewal.notes].map(withMember),
  }
}

/**
 * Returns the file changes that give an adopted member this drop-in and, if given, this copy of its config
 * file. The copy may hold secrets, so it gets no diff.
 */
export const dropInFileChanges = (
  { member, adopted }: AdoptedMember,
  dropInText: string,
  config?: string,
): readonly FileChange[] => {
  const paths = overridePaths(adopted.layout)
  const { unitText: oldDropInText = '', config: oldConfig } = adopted.override
  const change = (path: string, before: string, after: string) => ({
    member,
    path,
    before: before && sha256(before),
    after: sha256(after),
  })
  return [
    { ...change(paths.dropIn, oldDropInText, dropInText), diff: diffLines(oldDropInText, dropInText) },
    ...(config === undefined ? [] : [{ ...change(paths.config, oldConfig?.lines ?? '', config), diff: [] }]),
  ]
}
