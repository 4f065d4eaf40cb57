import type { Desired } from '../cluster/desired.js'
import type { Member } from '../cluster/member.js'
import type { FileFact, HostObserved, DirectoryFact } from '../cluster/observed-host.js'
import { filePaths, toolPath, unitName } from '../cluster/places.js'
import { compareVersions, parseVersion } from '../cluster/version.js'
import { readCertificate } from '../pki/certificate.js'
import { requestFor } from '../pki/issue.js'
import { reviewCertificate } from '../pki/review.js'
import { sameCaBundle, droppedFrom } from '../pki/trust.js'
import type { Aspect, Difference, Takes } from './plan.js'
import { type Differing, type Life, flagChanges, unitDiffers } from './unit-differs.js'

/** How the CA, the certificate and the key of a member differ from what is asked for. */
export const certificateDiffers = (
  desired: Desired,
  member: Member,
  host: HostObserved,
  now: Date,
): readonly Differing[] => [
  ...caDiffers(desired, host.files.ca),
  ...leafDiffers(desired, member, host, now),
  ...wireDiffers(desired, member, host),
  ...keyDiffers(desired, host.files.serverKey),
]

const caDiffers = ({ certificates, layout }: Desired, file: FileFact | undefined): readonly Differing[] => {
  const path = filePaths(layout).ca
  if (file === undefined) return [{ aspect: 'ca', detail: `there is no ${path}` }]
  // Without `ca-cert` nothing is asked of the CA.
  if (certificates.caPem === '' || sameCaBundle(file.text, certificates.caPem)) return []
  return [{ aspect: 'ca', detail: `${path} ${holdsOthers(file.text, certificates)}` }]
}

/** While a CA is being changed, what a file is to hold is not what is in `ca-cert`. */
const holdsOthers = (text: string, { caPem, caChange }: Desired['certificates']): string => {
  const [lacks, surplus] = [droppedFrom(caPem, text), droppedFrom(text, caPem)]
  if (caChange === undefined || lacks.length + surplus.length === 0) {
    return 'holds other CA certificates than ca-cert'
  }
  return [
    ...(lacks.length === 0 ? [] : [`does not hold ${lacks.join(', ')} yet`]),
    ...(surplus.length === 0 ? [] : [`still holds ${surplus.join(', ')}`]),
  ].join(', and ')
}

const leafDiffers = (
  { members, certificates, layout }: Desired,
  member: Member,
  { files: { ca, serverCertificate: certificate } }: HostObserved,
  now: Date,
): readonly Differing[] => {
  const path = filePaths(layout).serverCertificate
  if (certificate === undefined) return [{ aspect: 'certificate', detail: `there is no ${path}` }]
  const trustedPem = certificates.caPem || (ca?.text ?? '')
  return reviewCertificate({
    pem: certificate.text,
    caPem: certificates.caChange?.step === 'trust' ? trustedPem : (certificates.issuerPem ?? trustedPem),
    trustedPem,
    wanted: requestFor({ member, members, certificates }),
    now,
    renewBeforeMs: certificates.renewBeforeMs,
  }).map((reason) => ({ aspect: 'certificate', detail: `${path} ${reason}` }))
}

/**
 * What is served is what lies on the disk, as etcd reads both files anew at each handshake (client/pkg/transport/listener.go); where it
 * is not, the two files are no pair, or something else answers there. Placing a new pair heals the first, and shows the second.
 */
const wireDiffers = (
  { layout }: Desired,
  { clientUrl, peerUrl }: Member,
  { files, wire, service, pairRefused }: HostObserved,
): readonly Differing[] => {
  if (pairRefused !== undefined) {
    return [
      {
        aspect: 'certificate',
        detail: `etcd exited because it cannot use its key with ${filePaths(layout).serverCertificate}: ${pairRefused}`,
      },
    ]
  }
  if (wire === undefined) return []
  const url = service.activeState === 'active' ? clientUrl : peerUrl
  if (wire.kind === 'broken') {
    const detail = `${url} aborts every TLS handshake: its key and ${filePaths(layout).serverCertificate} may not match`
    return [{ aspect: 'certificate', detail }]
  }
  const serial = readCertificate(files.serverCertificate?.text ?? '')?.serial.replace(/^0+/, '')
  if (serial === undefined || serial === wire.serial) return []
  const detail = `${url} serves a certificate with serial ${wire.serial}, and ${filePaths(layout).serverCertificate} has ${serial}`
  return [{ aspect: 'certificate', detail }]
}

const keyDiffers = ({ layout }: Desired, key: FileFact | undefined): readonly Differing[] => {
  const path = filePaths(layout).serverKey
  if (key === undefined) return [{ aspect: 'certificate', detail: `there is no ${path}` }]
  return [
    ...(key.mode === '600'
      ? []
      : [{ aspect: 'modes' as const, detail: `${path} has mode 0${key.mode}, expected 0600` }]),
    ...(key.owner === layout.serviceUser
      ? []
      : [
          {
            aspect: 'modes' as const,
            detail: `${path} belongs to ${key.owner}, expected ${layout.serviceUser}`,
          },
        ]),
  ]
}

/** Where the directories of a member that has been started are open to others, not its own, or not there. */
export const directoriesDiffer = ({ layout }: Desired, host: HostObserved): readonly Differing[] => [
  ...ownDirectory(layout.dataDir, host.dataDir, layout.serviceUser),
  ...(host.walDir === undefined ? [] : ownDirectory(layout.walDir, host.walDir, layout.serviceUser)),
]

const ownDirectory = (path: string, directory: DirectoryFact, owner: string): readonly Differing[] => {
  if (!directory.exists) return [{ aspect: 'data', detail: `there is no ${path}` }]
  return [
    ...(directory.mode === '700'
      ? []
      : [{ aspect: 'directories' as const, detail: `${path} has mode 0${directory.mode}, expected 0700` }]),
    ...(directory.owner === owner
      ? []
      : [
          {
            aspect: 'directories' as const,
            detail: `${path} belongs to ${directory.owner}, expected ${owner}`,
          },
        ]),
  ]
}

export interface ProcessAsked {
  readonly life: Life
  /** The unit that is asked for. */
  readonly wanted: string
  /** How the unit on the host differs from it. */
  readonly unit: readonly Differing[]
  /** X.Y.Z as the member itself tells; undefined where it does not. */
  readonly served?: string | undefined
}

/**
 * Where what runs is not what the files on the host say, or will say: they were changed, and the member was not restarted. What a bootstrap
 * founds may still be on its way, so only what does run counts there.
 */
export const processDiffers = (
  desired: Desired,
  host: HostObserved,
  asked: ProcessAsked,
): readonly Differing[] => {
  const { process, service } = host
  const { release, layout } = desired
  const founding = asked.life !== 'cluster'
  const etcd = host.binaries.etcd
  const name = unitName(layout)
  const differs = (detail: string, aspect: Aspect = 'process'): Differing => ({ aspect, detail })
  if (founding && process === undefined) return []
  if (!founding && service.activeState !== 'active') {
    return [differs(`${name} is ${service.activeState} (${service.subState})`)]
  }
  const otherBinary = process !== undefined && process.exeSha256 !== '' && process.exeSha256 !== etcd?.sha256
  const otherVersion = asked.served !== undefined && asked.served !== release.version
  // Where the unit is to be written anew, it is that unit's flags that count, at the next start.
  const flags =
    process === undefined || isRewritten(asked) ? [] : flagChanges(process.argv, asked.wanted, { founding })
  return [
    ...(etcd?.version === release.version && (otherBinary || otherVersion)
      ? [differs(`runs a different binary than the one at ${toolPath(layout, 'etcd')}`)]
      : []),
    ...(flags.length > 0
      ? [differs(`its flags differ from those in its unit: ${flags.join(', ')}`, 'flags')]
      : []),
    // A member of a bootstrap gets its unit anew, and systemd reads it, once it is active.
    ...(service.needsReload && asked.life !== 'formed' && !isRewritten(asked)
      ? [differs(`systemd has not read the latest ${name}, and it may run with an older one`)]
      : []),
    ...(!founding && process?.caChangedSince === true
      ? [differs('runs with the CA it read before ca.pem was last changed')]
      : []),
  ]
}

/** Settings of the unit differ, so that it takes a start anyway. */
const isRewritten = ({ unit }: Pick<ProcessAsked, 'unit'>): boolean =>
  unit.some(({ hot }) => hot === undefined)

/** etcdutl was split off etcdctl in 3.5.0 (etcd CHANGELOG-3.5); releases before it have none. */
const FIRST_WITH_ETCDUTL = { major: 3, minor: 5, patch: 0 }

/**
 * How the binaries in `bin-dir` differ from the release that is asked for; not at all where none is. Where etcd itself does, all of them are
 * of its `release`: they are switched together.
 */
export const releaseDiffers = ({ release, layout }: Desired, host: HostObserved): readonly Differing[] => {
  if (release.kept === true) return []
  const version = parseVersion(release.version)
  const withEtcdutl = version !== undefined && compareVersions(version, FIRST_WITH_ETCDUTL) >= 0
  const names = ['etcd', 'etcdctl', ...(withEtcdutl ? (['etcdutl'] as const) : [])] as const
  const aspect = host.binaries.etcd?.version === release.version ? 'tools' : 'release'
  return names.flatMap((name): readonly Differing[] => {
    const binary = host.binaries[name]
    const path = toolPath(layout, name)
    if (binary === undefined) return [{ aspect, detail: `there is no ${path}` }]
    // The tools are not asked for their version where that costs a process; etcd itself always is.
    if (binary.version === '' && name !== 'etcd') return []
    if (binary.version === '') return [{ aspect, detail: `${path} does not run` }]
    return binary.version === release.version
      ? []
      : [{ aspect, detail: `${path}: ${binary.version} -> ${release.version}` }]
  })
}

/** What each difference takes, by where the member is; what is not listed is not looked at there. */
const TAKES: Readonly<Record<Life, Readonly<Partial<Record<Aspect, Takes>>>>> = {
  founding: {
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
    // Its next start needs it, what runs does not.
    user: 'nothing',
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
    tools: 'nothing',
    ca: 'restart',
    certificate: 'nothing',
    modes: 'nothing',
    directories: 'nothing',
    boot: 'nothing',
    unit: 'restart',
    flags: 'restart',
    process: 'restart',
  },
}

export interface DifferenceOptions {
  readonly life: Life
  /** The unit that it is to have. */
  readonly unit: string
  /** The runner's clock, for certificates near their end. */
  readonly now: Date
  /** X.Y.Z that the member itself tells; undefined where it does not. */
  readonly served?: string | undefined
}

/**
 * Everything on the host of a member that is not as asked, files and what runs of them alike, with what each takes: the same looks,
 * whether a cluster is founded or changed. What runs counts, not only what lies on the disks.
 */
export const differencesOf = (
  desired: Desired,
  member: Member,
  host: HostObserved,
  { life, unit: wanted, now, served }: DifferenceOptions,
): readonly Difference[] => {
  const founding = life !== 'cluster'
  const unit = unitDiffers(desired.layout, host, wanted, { founding })
  const all = [
    ...userDiffers(desired, host),
    ...releaseDiffers(desired, host),
    ...certificateDiffers(desired, member, host, now),
    ...directoriesDiffer(desired, host),
    ...bootDiffers(desired, host),
    // What runs is not started anew for these, and they are put in once it is seen active.
    ...unit.filter(({ hot }) => !(founding && hot !== undefined && host.process !== undefined)),
    ...processDiffers(desired, host, { wanted, unit, life, served }),
  ]
  return all.flatMap(({ aspect, detail, hot }) => {
    const takes = TAKES[life][aspect]
    if (takes === undefined) return []
    return [
      {
        member: member.name,
        aspect,
        takes: hot !== undefined && takes === 'restart' ? 'nothing' : takes,
        detail,
      },
    ]
  })
}

const userDiffers = (
  { layout: { serviceUser } }: Desired,
  { userExists }: HostObserved,
): readonly Differing[] =>
  serviceUser === 'root' || userExists ? [] : [{ aspect: 'user', detail: `there is no user ${serviceUser}` }]

const bootDiffers = (
  { layout }: Desired,
  { service: { unitFileState } }: HostObserved,
): readonly Differing[] =>
  unitFileState === 'enabled'
    ? []
    : [{ aspect: 'boot', detail: `${unitName(layout)} is ${unitFileState || 'not there'}, not enabled` }]
