/**
 * Plans the files of a new member's blank host by copying those of the "model": a running member that another
 * tool installed. `host.adopted` has that tool's unit and binary, and `layout.adopted` the paths in use.
 */
import type { AdoptedFile, Desired, EtcdFlag } from '../../cluster/desired.js'
import type { PathFact } from '../../cluster/facts/paths.js'
import type { Member } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import { overridePaths, unitName } from '../../cluster/paths.js'
import { parseVersion } from '../../cluster/version.js'
import { planDropIn } from '../../etcd/drop-in/drop-in.js'
import { editConfigText } from '../../etcd/settings/config-keys.js'
import { isOurOverrideFile } from '../../etcd/unit/foreign-start.js'
import { quoteWord } from '../../etcd/unit/parse-unit.js'
import {
  isPlainValue,
  replaceFlagValues,
  withoutDataPathChecks,
  withVariables,
} from '../../etcd/unit/rewrite-start.js'
import { readCertificate } from '../../pki/certificate.js'
import { whyNotReissuable } from '../../pki/reissue.js'
import { daysLeft, isFromSameAuthority, isTrustedBy } from '../../pki/trust.js'
import { withPredictedRenewal } from '../adopted/certificates.js'
import { coversAddress } from '../checks/links.js'
import { type HostFinding, when } from '../findings.js'
import type { CopiedInstallation, NewFile, NewKeyPair } from '../member-setup.js'
import { withoutDropInTls } from '../state/added-tls.js'
import { canMigrateLayout, startConfigOf } from '../state/adopted.js'
import { withDropIn } from '../steps/forecast.js'
import {
  environmentPaths,
  type CopiedLayout,
  type Model,
  prerequisitePaths,
  certificateRequestForNewMember,
  nextStartSettings,
  startFiles,
  startsEtcd,
  usesDiscovery,
} from './model.js'

export interface CopyRequest {
  readonly desired: Desired
  readonly model: Model
  readonly member: Member
  readonly host: HostObserved
  readonly layout: CopiedLayout
  /** The settings that differ from the model's. */
  readonly flags: readonly EtcdFlag[]
  readonly now: Date
}

/** Returns undefined if nothing is at the path, or if the observation did not include the path. */
export const pathFactAt = (host: HostObserved | undefined, path: string): PathFact | undefined =>
  host?.paths?.find((fact) => fact.path === path)

/**
 * Returns the model to copy to a host. If that host has another release at the path of the model's binary,
 * such as that of a second cluster's member, the file stays. The copy then gets a drop-in that starts the
 * release in `bin-dir`, as after an upgrade.
 */
export const modelForHost = ({ release: { version } }: Desired, model: Model, host: HostObserved): Model => {
  const { layout } = model.host.adopted
  const found = pathFactAt(host, layout.adopted!.program)?.content.trim() ?? ''
  if (parseVersion(found) === undefined || found === version) return model
  const program = `${layout.binDir}/etcd`
  const spec = { dropInDir: overridePaths(layout).dir, runningVersion: version, version, program }
  const { files } = planDropIn(startConfigOf(model.host), spec)
  if (files === undefined) return model
  const changed = withDropIn(model.host, {
    member: model.member.name,
    text: files.dropIn,
    config: files.config,
  })
  const adopted = { ...changed.adopted!, layout: { ...layout, adopted: { ...layout.adopted!, program } } }
  return { ...model, host: { ...changed, adopted } }
}

/** An owner or group without a name becomes root, because its ID means nothing on another host. */
export const withPortableOwner = ({ path, mode, owner, group }: AdoptedFile): AdoptedFile => {
  const nameOrRoot = (name: string): string => (/^(?:UNKNOWN|\d*)$/.test(name) ? 'root' : name)
  return { path, mode, owner: nameOrRoot(owner), group: nameOrRoot(group) }
}

/** An empty `caPem` skips the trust check. */
export const isCertificateValidFor = (member: Member, pem: string, caPem: string, now: Date): boolean => {
  const certificate = readCertificate(pem)
  if (certificate === undefined || !coversAddress(certificate, member.address)) return false
  return (daysLeft(pem, now) ?? -1) >= 0 && (caPem === '' || isTrustedBy(pem, caPem))
}

/**
 * Returns a new member's TLS file paths for the client port and the peer port. A port without a certificate
 * is omitted. `pem` and `caPem` are the contents of the model's files.
 */
const tlsFilesByPort = ({ model: { host }, layout: { adopted } }: CopyRequest) =>
  (['server', 'peer'] as const)
    .map((port) => ({
      role: `${port}Certificate` as const,
      certificate: adopted.files[`${port}Certificate`],
      key: adopted.files[`${port}Key`],
      ca: port === 'peer' ? adopted.files.peerCa : adopted.files.ca,
      caPem: port === 'peer' ? host.adopted.peerCaPem : (host.files.ca?.text ?? ''),
      pem: host.files[`${port}Certificate`]?.text ?? '',
    }))
    .filter(({ certificate }) => certificate.path !== '')

type TlsPort = ReturnType<typeof tlsFilesByPort>[number]

/** Keeps the last item for each key. */
const uniqueBy = <T>(all: readonly T[], keyOf: (one: T) => string): readonly T[] => [
  ...new Map(all.map((one) => [keyOf(one), one])).values(),
]

/** An existing certificate and key are never replaced, because other programs may use them. */
const hasCertificateAndKey = (host: HostObserved, { certificate, key }: TlsPort): boolean =>
  [certificate, key].every(({ path }) => pathFactAt(host, path) !== undefined)

/** Returns the certificates and keys that a new member's host lacks, with request, owner and mode. */
const certificatesToIssue = (copy: CopyRequest): readonly NewKeyPair[] =>
  uniqueBy(tlsFilesByPort(copy), ({ certificate }) => certificate.path).flatMap((port) => {
    const request = certificateRequestForNewMember(copy.desired, copy.model, copy, port.role)
    if (request === undefined || hasCertificateAndKey(copy.host, port)) return []
    // A new key is never world-readable. If the model's is, etcd may rely on that, so etcd owns the new key.
    const isPublic = /[4-7]$/.test(port.key.mode)
    const key = isPublic ? { ...port.key, mode: '600', owner: copy.layout.serviceUser } : port.key
    return { certificate: withPortableOwner(port.certificate), key: withPortableOwner(key), request }
  })

/** Adapts the model's unit and config files. A config file that cannot be edited gets empty content. */
const rewrittenStartFiles = ({ model: { host }, flags }: CopyRequest): readonly NewFile[] => {
  const { configs, units } = startFiles(host)
  const settings = nextStartSettings(host)
  const addedFlags = configs.length > 0 ? [] : flags.filter(({ name }) => !settings.has(name))
  const metricsUrls = flags.find(({ name }) => name === 'listen-metrics-urls')?.value
  // Only our drop-in enables the TLS that etcd-deploy added. The other tool's files must work without it.
  const flagsFor = (path: string) => (isOurOverrideFile({ path }) ? flags : withoutDropInTls(host, flags))
  const file = (path: string, content: string): NewFile => ({
    ...withPortableOwner(pathFactAt(host, path) ?? { path, mode: '644', owner: 'root', group: 'root' }),
    content,
  })
  return [
    ...configs.map(({ path, text }) => file(path, editConfigText(text, flagsFor(path)) ?? '')),
    ...units.map(({ path, text }, index) => {
      // A unit that asserts that the member's data exists could not start on a blank host.
      const changed = withVariables(
        replaceFlagValues(withoutDataPathChecks(text, host.adopted.layout), flagsFor(path)),
        index === units.length - 1 ? addedFlags : [],
      )
      // etcd-deploy's drop-in records the metrics URLs that were requested for its member.
      const isRecorded = metricsUrls !== undefined && isOurOverrideFile({ path })
      return file(
        path,
        isRecorded ? changed.replace(/(?<=^# metrics-urls: ).*/m, quoteWord(metricsUrls)) : changed,
      )
    }),
  ]
}

/**
 * Plans the users, binary, certificates and files that make a blank host like the model's. The users include
 * the owners of `directories`, which are created on the blank host.
 */
export const planFilesOfBlankHost = (
  copy: CopyRequest,
  directories: readonly AdoptedFile[],
): CopiedInstallation => {
  const { model, host, layout, flags } = copy
  const pairs = certificatesToIssue(copy)
  const caFiles = uniqueBy(tlsFilesByPort(copy), ({ ca }) => ca.path)
    .filter(({ ca }) => ca.path !== '' && pathFactAt(host, ca.path) === undefined)
    .map(({ ca, caPem }) => ({ ...withPortableOwner(ca), content: caPem }))
  const environmentFiles = environmentPaths(model.host)
    .flatMap((path) => pathFactAt(model.host, path) ?? [])
    .map(withPortableOwner)
  const files = rewrittenStartFiles(copy)
  const ownedFiles = [
    ...directories,
    ...pairs.flatMap(({ certificate, key }) => [certificate, key]),
    ...caFiles,
    ...environmentFiles,
    ...files,
  ]
  const users = [...new Set([layout.serviceUser, ...ownedFiles.map(({ owner }) => owner)])].filter(
    (user) => user !== 'root',
  )
  const { clientPair: etcdctlRole, files: tls } = layout.adopted
  return {
    model: model.member.name,
    etcdPath: model.host.adopted.program.path,
    users,
    pairs,
    caFiles,
    environmentFiles,
    flags: withoutDropInTls(model.host, flags),
    ...(etcdctlRole && {
      etcdctlPair: { CERT: tls[`${etcdctlRole}Certificate`].path, KEY: tls[`${etcdctlRole}Key`].path },
    }),
    files,
  }
}

/** Returns the reasons why the model's unit and config files cannot be adapted for a new member. */
const whyNotCopyable = ({ model: { host }, flags }: CopyRequest): readonly string[] => [
  ...when(!startsEtcd(host), 'its unit starts a script'),
  ...when(usesDiscovery(host), 'it finds its peers by discovery'),
  ...environmentPaths(host).flatMap((path) =>
    /[%*?[]/.test(path) ? `${path} names other files on each host` : [],
  ),
  ...startFiles(host).configs.flatMap(({ path, text }) =>
    editConfigText(text, flags) ? [] : `${path} cannot be edited`,
  ),
  ...flags.flatMap(({ name, value }) => (isPlainValue(value) ? [] : `--${name} has special characters`)),
  ...(host.paths ?? []).flatMap(({ path, isUnsafe }) =>
    isUnsafe ? `${path} is behind a link that a user can change` : [],
  ),
]

/** Returns the reason as a clause, or undefined if this run can issue the certificate. */
const whyCertificateNotIssuable = (
  copy: CopyRequest,
  { pem, caPem, certificate, key, ca }: TlsPort,
): string | undefined => {
  const { issuerPem, caPem: inputCaPem } = copy.desired.certificates
  const leaf = readCertificate(pem)
  const why = leaf ? whyNotReissuable(leaf) : 'cannot be read'
  if (why !== undefined) return `the certificate of ${copy.model.member.name} ${why}`
  const sharesKey = tlsFilesByPort(copy).some(
    (other) => other.key.path === key.path && other.certificate.path !== certificate.path,
  )
  if (sharesKey || [key.path, ca.path].includes(certificate.path))
    return 'one of its TLS files has several purposes'
  // A plan is often made in a job that does not have the key.
  if (issuerPem === undefined && copy.desired.mode === 'do')
    return 'neither ca-key nor ca-sign-command is set'
  if (caPem !== '' && !isTrustedBy((issuerPem ?? '') + inputCaPem, caPem))
    return `${ca.path} does not trust the CA in ca-cert`
  return isTrustedBy(pem, inputCaPem) || isFromSameAuthority(pem, copy.desired.certificates, caPem)
    ? undefined
    : `the certificate of ${copy.model.member.name}, which is its model, does not come from the CA in ca-cert`
}

const fileInTheWayFinding = (path: string, why: string): HostFinding => ({
  kind: 'file-in-the-way',
  problem: `already has ${path}, which ${why}`,
  next: 'move it elsewhere if nothing uses it, or choose another host',
})

const newMemberTlsFindings = (copy: CopyRequest, port: TlsPort): readonly HostFinding[] => {
  const { host, member, now } = copy
  const [ca, certificate] = [pathFactAt(host, port.ca.path), pathFactAt(host, port.certificate.path)]
  const why = hasCertificateAndKey(host, port) ? undefined : whyCertificateNotIssuable(copy, port)
  const isWrongCa = ca && ca.content !== port.caPem && !isTrustedBy(port.pem, ca.content)
  const isInvalid =
    certificate &&
    !(hasCertificateAndKey(host, port) && isCertificateValidFor(member, certificate.content, port.caPem, now))
  return [
    ...when(why !== undefined, {
      kind: 'new-pair-not-issuable',
      problem: `cannot get ${port.certificate.path}, because ${why}`,
      next: `correct that, or put a certificate for ${member.address} there yourself, with its key in ${port.key.path}`,
    }),
    ...when(isWrongCa, fileInTheWayFinding(port.ca.path, 'does not trust the members')),
    ...when(
      isInvalid,
      fileInTheWayFinding(
        port.certificate.path,
        `lacks its key or is not valid for ${member.address} in this cluster`,
      ),
    ),
  ]
}

export const blankHostFindings = (copy: CopyRequest): readonly HostFinding[] => {
  const { desired, model, member, host, layout } = copy
  const { version } = desired.release
  // For a binary, `content` is its version.
  const binary = pathFactAt(host, layout.adopted.program)
  const findings = [
    ...whyNotCopyable(copy).map((why) => ({
      kind: 'model-not-copyable' as const,
      problem: `cannot be set up like ${model.member.name}, because ${why}`,
      next: `add it with the tool that set up the others${canMigrateLayout(model.host) ? ', or first deploy with layout set to own' : ''}`,
    })),
    ...when(
      host.service.loadState === 'loaded',
      fileInTheWayFinding(unitName(layout), `does not advertise ${member.peerUrl}`),
    ),
    ...(binary && binary.content.trim() !== version
      ? [fileInTheWayFinding(binary.path, `is not etcd ${version}`)]
      : []),
    ...tlsFilesByPort(copy).flatMap((port) => newMemberTlsFindings(copy, port)),
    ...prerequisitePaths(model.host)
      .filter((path) => pathFactAt(host, path) === undefined)
      .map((path) => ({
        kind: 'prerequisite-missing' as const,
        problem: `has no ${path}, which ${model.member.name} needs to start`,
        next: 'put that file there',
      })),
  ]
  return uniqueBy(findings, ({ problem }) => problem)
}

/**
 * Predicts what will be observed on a blank host once its member runs, so that later steps can be planned:
 * the model's facts, with the copied files' contents and the new member's flags.
 */
export const predictNewHostFacts = (
  { desired, model, host, layout, flags }: CopyRequest,
  { files, flags: environmentFileFlags }: CopiedInstallation,
): Partial<HostObserved> => {
  const { environment, process } = model.host
  const { configChangedSince, ...adopted } = model.host.adopted
  const program = { ...adopted.program, version: desired.release.version }
  const copiedText = (path: string) => files.find((file) => file.path === path)?.content
  const withCopiedConfig = ({ config }: Pick<typeof adopted, 'config'>) =>
    config && { config: { ...config, lines: copiedText(config.path) ?? '' } }
  const units = adopted.units.map(({ path, unitText }) => ({ path, unitText: copiedText(path) ?? unitText }))
  const dropIn = copiedText(overridePaths(layout).dropIn)
  const override = {
    ...(dropIn !== undefined && { unitText: dropIn }),
    ...withCopiedConfig(adopted.override),
  }
  const text = [...units.map(({ unitText }) => unitText), dropIn ?? ''].join('\n')
  const argv = replaceFlagValues(process?.argv.join('\t') ?? '', flags).split('\t')
  return {
    adopted: { ...adopted, layout, units, override, program, ...withCopiedConfig(adopted) },
    service: { ...host.service, loadState: 'loaded', unit: { mode: '644', owner: 'root', text } },
    environment: {
      given: (environment?.given ?? []).map((row) => ({
        ...row,
        text: replaceFlagValues(row.text, environmentFileFlags),
      })),
    },
    process: { pid: 0, exeSha256: '', argv },
    // The new certificates do not exist yet, so they are predicted like renewed ones.
    files: withPredictedRenewal(model.host.files),
  }
}
