/*
 * Compares a member's files and process with the inputs, for both a bootstrap and a change. Each difference
 * has an aspect (the part that differs), and the action that fixes it (see `FIXED_BY`).
 */
import type { FileFact, DirectoryFact } from '../../cluster/facts/files.js'
import type { Member } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import { tlsFilePaths, toolPath, unitName } from '../../cluster/paths.js'
import type { TargetState } from '../../cluster/target.js'
import { compareVersions, parseVersion } from '../../cluster/version.js'
import { readCertificate } from '../../pki/certificate.js'
import { memberCertificateRequest } from '../../pki/issue.js'
import { reviewCertificate } from '../../pki/review.js'
import { sameCaBundle, caNamesMissingFrom } from '../../pki/trust.js'
import { whyReplacePredictedCertificate } from '../certificates/predicted-certificate.js'
import { when } from '../findings.js'
import type { Aspect, Difference, FixedBy } from '../plan.js'
import { type HostDifference, type MemberPhase, flagChanges, unitDifferences } from './unit.js'

/** Compares the CA, certificate and key of a member with the inputs. */
export const certificateDifferences = (
  desired: TargetState,
  member: Member,
  host: HostObserved,
  now: Date,
): readonly HostDifference[] => [
  ...caDifferences(desired, host.files.ca),
  ...leafDifferences(desired, member, host, now),
  ...servedCertificateDifferences(desired, member, host),
  ...keyDifferences(desired, host.files.serverKey),
]

const caDifferences = (
  { certificates, layout }: TargetState,
  file: FileFact | undefined,
): readonly HostDifference[] => {
  const path = tlsFilePaths(layout).ca
  if (file === undefined) return [{ aspect: 'ca', detail: `there is no ${path}` }]
  // Without `ca-cert`, any CA is accepted.
  if (certificates.caPem === '' || sameCaBundle(file.text, certificates.caPem)) return []
  return [{ aspect: 'ca', detail: `${path} ${describeCaMismatch(file.text, certificates)}` }]
}

const describeCaMismatch = (text: string, { caPem, caChange }: TargetState['certificates']): string => {
  const [lacks, surplus] = [caNamesMissingFrom(caPem, text), caNamesMissingFrom(text, caPem)]
  if (caChange === undefined || lacks.length + surplus.length === 0) {
    return 'holds other CA certificates than ca-cert'
  }
  return [
    ...when(lacks.length > 0, `does not hold ${lacks.join(', ')} yet`),
    ...when(surplus.length > 0, `still holds ${surplus.join(', ')}`),
  ].join(', and ')
}

const leafDifferences = (
  { members, certificates, layout }: TargetState,
  member: Member,
  { files: { ca, serverCertificate: certificate } }: HostObserved,
  now: Date,
): readonly HostDifference[] => {
  const path = tlsFilePaths(layout).serverCertificate
  if (certificate === undefined) return [{ aspect: 'certificate', detail: `there is no ${path}` }]
  const predictedReasons = whyReplacePredictedCertificate(certificate, { members, certificates }, member)
  if (predictedReasons)
    return predictedReasons.map((reason) => ({ aspect: 'certificate', detail: `${path} ${reason}` }))
  const trustedPem = certificates.caPem || (ca?.text ?? '')
  return reviewCertificate({
    pem: certificate.text,
    caPem: certificates.caChange?.step === 'trust' ? trustedPem : (certificates.issuerPem ?? trustedPem),
    trustedPem,
    wanted: memberCertificateRequest({ member, members, certificates }),
    now,
    renewBeforeMs: certificates.renewBeforeMs,
  }).map((reason) => ({ aspect: 'certificate', detail: `${path} ${reason}` }))
}

/**
 * Returns a difference if etcd exited because of its key, aborts handshakes, or serves a certificate other
 * than the one on disk. etcd reads that file at each handshake (client/pkg/transport/listener.go), so either
 * the key does not match or another server answers. A new key pair fixes the first and exposes the second.
 */
const servedCertificateDifferences = (
  { layout }: TargetState,
  { clientUrl, peerUrl }: Member,
  { files, handshake, service, keyPairError }: HostObserved,
): readonly HostDifference[] => {
  const path = tlsFilePaths(layout).serverCertificate
  if (keyPairError !== undefined) {
    const detail = `etcd exited because it cannot use its key with ${path}: ${keyPairError}`
    return [{ aspect: 'certificate', detail }]
  }
  if (handshake === undefined) return []
  const url = service.activeState === 'active' ? clientUrl : peerUrl
  if (handshake.kind === 'broken') {
    const detail = `${url} aborts every TLS handshake: its key and ${path} may not match`
    return [{ aspect: 'certificate', detail }]
  }
  const serial = readCertificate(files.serverCertificate?.text ?? '')?.serial.replace(/^0+/, '')
  if (serial === undefined || serial === handshake.serial) return []
  const detail = `${url} serves a certificate with serial ${handshake.serial}, and ${path} has ${serial}`
  return [{ aspect: 'certificate', detail }]
}

const keyDifferences = ({ layout }: TargetState, key: FileFact | undefined): readonly HostDifference[] => {
  const path = tlsFilePaths(layout).serverKey
  if (key === undefined) return [{ aspect: 'certificate', detail: `there is no ${path}` }]
  return [
    ...when(key.mode !== '600', { aspect: 'modes', detail: `${path} has mode 0${key.mode}, expected 0600` }),
    ...when(key.owner !== layout.serviceUser, {
      aspect: 'modes',
      detail: `${path} belongs to ${key.owner}, expected ${layout.serviceUser}`,
    }),
  ]
}

export const directoryDifferences = (
  { layout }: TargetState,
  host: HostObserved,
): readonly HostDifference[] => [
  ...privateDirectoryDifferences(layout.dataDir, host.dataDir, layout.serviceUser),
  ...(host.walDir === undefined
    ? []
    : privateDirectoryDifferences(layout.walDir, host.walDir, layout.serviceUser)),
]

const privateDirectoryDifferences = (
  path: string,
  directory: DirectoryFact,
  owner: string,
): readonly HostDifference[] => {
  if (!directory.exists) return [{ aspect: 'data', detail: `there is no ${path}` }]
  return [
    ...when(directory.mode !== '700', {
      aspect: 'directories',
      detail: `${path} has mode 0${directory.mode}, expected 0700`,
    }),
    ...when(directory.owner !== owner, {
      aspect: 'directories',
      detail: `${path} belongs to ${directory.owner}, expected ${owner}`,
    }),
  ]
}

export interface ProcessOptions {
  readonly phase: MemberPhase
  /** The text that the unit should have. */
  readonly wanted: string
  /** The differences between the unit on the host and `wanted`. */
  readonly unit: readonly HostDifference[]
  /** The version that the member reports, X.Y.Z; undefined if it does not answer. */
  readonly reportedVersion?: string | undefined
}

/**
 * Compares the running process with the files on the host, which may have changed since it started. A stopped
 * service is a difference too, except during a bootstrap.
 */
export const processDifferences = (
  desired: TargetState,
  host: HostObserved,
  options: ProcessOptions,
): readonly HostDifference[] => {
  const { process, service } = host
  const { release, layout } = desired
  const isBootstrap = options.phase !== 'cluster'
  const etcd = host.binaries.etcd
  const name = unitName(layout)
  const differs = (detail: string, aspect: Aspect = 'process'): HostDifference => ({ aspect, detail })
  if (isBootstrap && process === undefined) return []
  if (!isBootstrap && service.activeState !== 'active') {
    return [differs(`${name} is ${service.activeState} (${service.subState})`)]
  }
  const runsOtherBinary =
    process !== undefined && process.exeSha256 !== '' && process.exeSha256 !== etcd?.sha256
  const runsOtherVersion =
    options.reportedVersion !== undefined && options.reportedVersion !== release.version
  // If the unit is rewritten anyway, the next start brings the right flags.
  const flags =
    process === undefined || unitNeedsRestart(options)
      ? []
      : flagChanges(process.argv, options.wanted, { isBootstrap })
  return [
    ...when(
      etcd?.version === release.version && (runsOtherBinary || runsOtherVersion),
      differs(`runs a different binary than the one at ${toolPath(layout, 'etcd')}`),
    ),
    ...when(
      flags.length > 0,
      differs(`its flags differ from those in its unit: ${flags.join(', ')}`, 'flags'),
    ),
    // A bootstrap rewrites and reloads the unit once the member is active.
    ...when(
      service.needsReload && options.phase !== 'formed' && !unitNeedsRestart(options),
      differs(`systemd has not read the latest ${name}, and it may run with an older one`),
    ),
    ...when(
      !isBootstrap && process?.caChangedSince === true,
      differs('runs with the CA it read before ca.pem was last changed'),
    ),
  ]
}

const unitNeedsRestart = ({ unit }: Pick<ProcessOptions, 'unit'>): boolean =>
  unit.some(({ needsNoRestart }) => needsNoRestart === undefined)

/** etcdutl was split off etcdctl in 3.5.0 (etcd CHANGELOG-3.5); releases before it have none. */
const FIRST_WITH_ETCDUTL = { major: 3, minor: 5, patch: 0 }

/**
 * Compares the binaries in `bin-dir` with the requested release, if one is set. The differences have the
 * aspect `tools` or, if etcd itself differs, `release`: the binaries are switched together.
 */
export const releaseDifferences = (
  { release, layout }: TargetState,
  host: HostObserved,
): readonly HostDifference[] => {
  if (release.isRetained === true) return [] // Each member keeps the version that it has.
  const version = parseVersion(release.version)
  const withEtcdutl = version !== undefined && compareVersions(version, FIRST_WITH_ETCDUTL) >= 0
  const names = ['etcd', 'etcdctl', ...when(withEtcdutl, 'etcdutl')] as const
  const aspect = host.binaries.etcd?.version === release.version ? 'tools' : 'release'
  return names.flatMap((name): readonly HostDifference[] => {
    const binary = host.binaries[name]
    const path = toolPath(layout, name)
    if (binary === undefined) return [{ aspect, detail: `there is no ${path}` }]
    // A tool's version may be unknown, to avoid running it. The version of etcd itself is always read.
    if (binary.version === '' && name !== 'etcd') return []
    if (binary.version === '') return [{ aspect, detail: `${path} does not run` }]
    return when(binary.version !== release.version, {
      aspect,
      detail: `${path}: ${binary.version} -> ${release.version}`,
    })
  })
}

/** The action that fixes a difference, by the member's phase and the aspect. Other aspects are ignored. */
const FIXED_BY: Readonly<Record<MemberPhase, Readonly<Partial<Record<Aspect, FixedBy>>>>> = {
  starting: {
    user: 'start',
    release: 'start',
    tools: 'start',
    ca: 'start',
    certificate: 'start',
    modes: 'start',
    unit: 'start',
    flags: 'start',
    process: 'start',
  },
  formed: {
    // Only the next start needs the user.
    user: 'live-change',
    release: 'impossible',
    tools: 'impossible',
    ca: 'impossible',
    certificate: 'impossible',
    modes: 'impossible',
    directories: 'impossible',
    data: 'impossible',
    unit: 'impossible',
    flags: 'impossible',
    process: 'impossible',
  },
  cluster: {
    release: 'restart',
    tools: 'live-change',
    ca: 'restart',
    certificate: 'live-change',
    modes: 'live-change',
    directories: 'live-change',
    boot: 'live-change',
    unit: 'restart',
    flags: 'restart',
    process: 'restart',
  },
}

export interface DifferenceOptions {
  readonly phase: MemberPhase
  /** The text that the unit should have. */
  readonly unit: string
  /** The runner's time, to find certificates that are about to expire. */
  readonly now: Date
  /** The version that the member reports, X.Y.Z; undefined if it does not answer. */
  readonly reportedVersion?: string | undefined
}

/**
 * Returns the differences between a member's files and process and the inputs that matter in `phase`, each
 * with what fixes it, such as a restart.
 */
export const differencesOf = (
  desired: TargetState,
  member: Member,
  host: HostObserved,
  { phase, unit: wanted, now, reportedVersion }: DifferenceOptions,
): readonly Difference[] => {
  const isBootstrap = phase !== 'cluster'
  const unit = unitDifferences(desired.layout, host, wanted, { isBootstrap })
  const all = [
    ...userDifferences(desired, host),
    ...releaseDifferences(desired, host),
    ...certificateDifferences(desired, member, host, now),
    ...directoryDifferences(desired, host),
    ...bootDifferences(desired, host),
    // A bootstrap does not restart a process for these. It writes them once the member is active.
    ...unit.filter(
      ({ needsNoRestart }) => !(isBootstrap && needsNoRestart !== undefined && host.process !== undefined),
    ),
    ...processDifferences(desired, host, { wanted, unit, phase, reportedVersion }),
  ]
  return all.flatMap(({ aspect, detail, needsNoRestart }) => {
    const action = FIXED_BY[phase][aspect]
    if (action === undefined) return []
    const fixedBy = needsNoRestart !== undefined && action === 'restart' ? 'live-change' : action
    return [{ member: member.name, aspect, fixedBy, detail }]
  })
}

const userDifferences = (
  { layout: { serviceUser } }: TargetState,
  { userExists }: HostObserved,
): readonly HostDifference[] =>
  when(serviceUser !== 'root' && !userExists, { aspect: 'user', detail: `there is no user ${serviceUser}` })

const bootDifferences = (
  { layout }: TargetState,
  { service: { unitFileState } }: HostObserved,
): readonly HostDifference[] =>
  when(unitFileState !== 'enabled', {
    aspect: 'boot',
    detail: `${unitName(layout)} is ${unitFileState || 'not there'}, not enabled`,
  })
