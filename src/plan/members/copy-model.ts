/** Plans the files that make a blank host like that of a member which another tool has set up. */
import type { AdoptedFile, Desired, EtcdFlag } from '../../cluster/desired.js'
import type { PathFact } from '../../cluster/member-setup.js'
import { isAddress, type Member } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import { overridePaths, unitName } from '../../cluster/places.js'
import { withSettings } from '../../etcd/config-keys.js'
import { isOurFile } from '../../etcd/foreign-start.js'
import { quoteWord } from '../../etcd/parse-unit.js'
import { isPlainValue, withValues, withVariables } from '../../etcd/rewrite-start.js'
import { readCertificate } from '../../pki/certificate.js'
import { whyNotReissuable } from '../../pki/reissue.js'
import { daysLeft, isFromSameAuthority, isTrustedBy } from '../../pki/trust.js'
import { withRenewedInPlace } from '../adopted/certificates.js'
import { type HostFinding, when } from '../findings.js'
import {
  environmentPaths,
  type LayoutLike,
  type Model,
  prerequisites,
  requestForNew,
  settingsOf,
  startFiles,
  startsEtcd,
  usesDiscovery,
} from './model.js'
import type { Copy, NewFile, NewPair } from './setup.js'

export interface CopyRequest {
  readonly desired: Desired
  readonly model: Model
  readonly member: Member
  readonly host: HostObserved
  readonly layout: LayoutLike
  /** The settings that differ from the model's. */
  readonly flags: readonly EtcdFlag[]
  readonly now: Date
}

/** Returns what the look found at a path; undefined if nothing is there. */
export const factAt = (host: HostObserved | undefined, path: string): PathFact | undefined =>
  host?.paths?.find((fact) => fact.path === path)

/** Returns the owner and mode for a copy. IDs without a name mean nothing on another host. */
export const ownedLike = ({ path, mode, owner, group }: AdoptedFile): AdoptedFile => {
  const named = (name: string): string => (/^(?:UNKNOWN|\d*)$/.test(name) ? 'root' : name)
  return { path, mode, owner: named(owner), group: named(group) }
}

/** Checks whether peers that trust `caPem` accept a certificate from a member. */
export const isValidFor = (member: Member, pem: string, caPem: string, now: Date): boolean => {
  const x509 = readCertificate(pem)?.x509
  const named = isAddress(member.address) ? x509?.checkIP(member.address) : x509?.checkHost(member.address)
  return named !== undefined && (daysLeft(pem, now) ?? -1) >= 0 && (caPem === '' || isTrustedBy(pem, caPem))
}

/** Returns the TLS files of each port that has a certificate, with the model's texts. */
const tlsPorts = ({
  model: { host },
  layout: {
    adopted: { files },
  },
}: CopyRequest) =>
  (['server', 'peer'] as const)
    .map((port) => ({
      role: `${port}Certificate` as const,
      certificate: files[`${port}Certificate`],
      key: files[`${port}Key`],
      ca: port === 'peer' ? files.peerCa : files.ca,
      caPem: port === 'peer' ? host.adopted.peerCaPem : (host.files.ca?.text ?? ''),
      pem: host.files[`${port}Certificate`]?.text ?? '',
    }))
    .filter(({ certificate }) => certificate.path !== '')

type TlsPort = ReturnType<typeof tlsPorts>[number]

const oncePer = <T>(all: readonly T[], keyOf: (one: T) => string): readonly T[] => [
  ...new Map(all.map((one) => [keyOf(one), one])).values(),
]

/** Checks whether the host has a pair already. Other programs may use it, so it is never replaced. */
const hasPair = (host: HostObserved, { certificate, key }: TlsPort): boolean =>
  [certificate, key].every(({ path }) => factAt(host, path) !== undefined)

const newPairs = (request: CopyRequest): readonly NewPair[] =>
  oncePer(tlsPorts(request), ({ certificate }) => certificate.path).flatMap((port) => {
    const asked = requestForNew(request.desired, request.model, request, port.role)
    if (asked === undefined || hasPair(request.host, port)) return []
    // No new key is readable by everybody, even if the model's is. etcd may have needed that, so it owns it.
    const isPublic = /[4-7]$/.test(port.key.mode)
    const key = isPublic ? { ...port.key, mode: '600', owner: request.layout.serviceUser } : port.key
    return { certificate: ownedLike(port.certificate), key: ownedLike(key), request: asked }
  })

/** Returns the model's config files and units with the new values. One that cannot be edited is empty. */
const rewrittenFiles = ({ model: { host }, flags }: CopyRequest): readonly NewFile[] => {
  const { configs, units } = startFiles(host)
  const settings = settingsOf(host)
  const added = configs.length > 0 ? [] : flags.filter(({ name }) => !settings.has(name))
  const metrics = flags.find(({ name }) => name === 'listen-metrics-urls')?.value
  const file = (path: string, content: string): NewFile => ({
    ...ownedLike(factAt(host, path) ?? { path, mode: '644', owner: 'root', group: 'root' }),
    content,
  })
  return [
    ...configs.map(({ path, text }) => file(path, withSettings(text, flags) ?? '')),
    ...units.map(({ path, text }, at) => {
      const changed = withVariables(withValues(text, flags), at === units.length - 1 ? added : [])
      // Our drop-in records the URLs that were requested for its member.
      const isRecorded = metrics !== undefined && isOurFile({ path })
      return file(
        path,
        isRecorded ? changed.replace(/(?<=^# metrics-urls: ).*/m, quoteWord(metrics)) : changed,
      )
    }),
  ]
}

/** Plans the files of a blank host. `folders` are those that it gets, whose owners must exist too. */
export const planCopy = (request: CopyRequest, folders: readonly AdoptedFile[]): Copy => {
  const { model, host, layout, flags } = request
  const pairs = newPairs(request)
  const caFiles = oncePer(tlsPorts(request), ({ ca }) => ca.path)
    .filter(({ ca }) => ca.path !== '' && factAt(host, ca.path) === undefined)
    .map(({ ca, caPem }) => ({ ...ownedLike(ca), content: caPem }))
  const environmentFiles = environmentPaths(model.host)
    .flatMap((path) => factAt(model.host, path) ?? [])
    .map(ownedLike)
  const files = rewrittenFiles(request)
  const owned = [
    ...folders,
    ...pairs.flatMap(({ certificate, key }) => [certificate, key]),
    ...caFiles,
    ...environmentFiles,
    ...files,
  ]
  const users = [...new Set([layout.serviceUser, ...owned.map(({ owner }) => owner)])].filter(
    (user) => user !== 'root',
  )
  return {
    model: model.member.name,
    program: model.host.adopted.program.path,
    users,
    pairs,
    caFiles,
    environmentFiles,
    flags,
    files,
  }
}

/** Returns the reasons why no copy of the model's files would start another member, as clauses. */
const whyNotCopyable = ({ model: { host }, flags }: CopyRequest): readonly string[] => [
  ...when(!startsEtcd(host), 'its unit starts a script'),
  ...when(usesDiscovery(host), 'it finds its peers by discovery'),
  ...environmentPaths(host).flatMap((path) =>
    /[%*?[]/.test(path) ? `${path} names other files on each host` : [],
  ),
  ...startFiles(host).configs.flatMap(({ path, text }) =>
    withSettings(text, flags) ? [] : `${path} cannot be edited`,
  ),
  ...flags.flatMap(({ name, value }) => (isPlainValue(value) ? [] : `--${name} has special characters`)),
  ...(host.paths ?? []).flatMap(({ path, isUnsafe }) =>
    isUnsafe ? `${path} is behind a link that a user can change` : [],
  ),
]

/** Returns a clause if this run cannot issue a pair like the model's. */
const whyNoPair = (
  request: CopyRequest,
  { pem, caPem, certificate, key, ca }: TlsPort,
): string | undefined => {
  const { issuerPem, caPem: given } = request.desired.certificates
  const leaf = readCertificate(pem)
  const why = leaf ? whyNotReissuable(leaf) : 'cannot be read'
  if (why !== undefined) return `the certificate of ${request.model.member.name} ${why}`
  const sharesKey = tlsPorts(request).some(
    (other) => other.key.path === key.path && other.certificate.path !== certificate.path,
  )
  if (sharesKey || [key.path, ca.path].includes(certificate.path))
    return 'one of its TLS files has several purposes'
  // A plan is often made in a job that does not have the key.
  if (issuerPem === undefined && request.desired.mode === 'do')
    return 'neither ca-key nor ca-sign-command is set'
  if (caPem !== '' && !isTrustedBy((issuerPem ?? '') + given, caPem))
    return `${ca.path} does not trust the CA in ca-cert`
  return isTrustedBy(pem, given) || isFromSameAuthority(pem, request.desired.certificates, caPem)
    ? undefined
    : `the certificate of ${request.model.member.name}, which is its model, does not come from the CA in ca-cert`
}

const inTheWay = (path: string, why: string): HostFinding => ({
  kind: 'file-in-the-way',
  problem: `already has ${path}, which ${why}`,
  next: 'move it elsewhere if nothing uses it, or choose another host',
})

const tlsFindings = (request: CopyRequest, port: TlsPort): readonly HostFinding[] => {
  const { host, member, now } = request
  const [ca, certificate] = [factAt(host, port.ca.path), factAt(host, port.certificate.path)]
  const why = hasPair(host, port) ? undefined : whyNoPair(request, port)
  const distrusts = ca && ca.content !== port.caPem && !isTrustedBy(port.pem, ca.content)
  const isInvalid =
    certificate && !(hasPair(host, port) && isValidFor(member, certificate.content, port.caPem, now))
  return [
    ...when(why !== undefined, {
      kind: 'new-pair-not-issuable',
      problem: `cannot get ${port.certificate.path}, because ${why}`,
      next: `correct that, or put a certificate for ${member.address} there yourself, with its key in ${port.key.path}`,
    }),
    ...when(distrusts, inTheWay(port.ca.path, 'does not trust the members')),
    ...when(
      isInvalid,
      inTheWay(port.certificate.path, `lacks its key or is not valid for ${member.address} in this cluster`),
    ),
  ]
}

/** Reports why a blank host cannot be made like the model's. */
export const blankHostFindings = (request: CopyRequest): readonly HostFinding[] => {
  const { desired, model, member, host, layout } = request
  const { version } = desired.release
  const program = factAt(host, layout.adopted.program)
  const findings = [
    ...whyNotCopyable(request).map((why) => ({
      kind: 'model-not-copyable',
      problem: `cannot be set up like ${model.member.name}, because ${why}`,
      next: 'add it with the tool that set up the others, or first deploy with layout set to own',
    })),
    ...when(
      host.service.loadState === 'loaded',
      inTheWay(unitName(layout), `does not advertise ${member.peerUrl}`),
    ),
    ...(program && program.content.trim() !== version
      ? [inTheWay(program.path, `is not etcd ${version}`)]
      : []),
    ...tlsPorts(request).flatMap((port) => tlsFindings(request, port)),
    ...prerequisites(model.host)
      .filter((path) => factAt(host, path) === undefined)
      .map((path) => ({
        kind: 'prerequisite-missing',
        problem: `has no ${path}, which ${model.member.name} needs to start`,
        next: 'put that file there',
      })),
  ]
  return oncePer(findings, ({ problem }) => problem)
}

/**
 * Returns what will be seen on a blank host once it has its files, made from those of the model, and runs its
 * new member. Later steps of the run are planned from that.
 */
export const forecastOfNewHost = (
  { desired, model, host, layout }: CopyRequest,
  { files, flags }: Copy,
): Partial<HostObserved> => {
  const {
    adopted: { configChangedSince, ...adopted },
    environment,
    process,
  } = model.host
  const { version } = desired.release
  const textAt = (path: string) => files.find((file) => file.path === path)?.content
  const configOf = ({ config }: Pick<typeof adopted, 'config'>) =>
    config && { config: { ...config, lines: textAt(config.path) ?? '' } }
  const units = adopted.units.map(({ path, unitText }) => ({ path, unitText: textAt(path) ?? unitText }))
  const dropIn = textAt(overridePaths(layout).dropIn)
  const override = { ...(dropIn !== undefined && { unitText: dropIn }), ...configOf(adopted.override) }
  const text = [...units.map(({ unitText }) => unitText), dropIn ?? ''].join('\n')
  const argv = withValues(process?.argv.join('\t') ?? '', flags).split('\t')
  return {
    adopted: {
      ...adopted,
      layout,
      units,
      override,
      program: { ...adopted.program, version },
      ...configOf(adopted),
    },
    service: { ...host.service, loadState: 'loaded', unit: { mode: '644', owner: 'root', text } },
    environment: {
      given: (environment?.given ?? []).map((row) => ({ ...row, text: withValues(row.text, flags) })),
    },
    process: { pid: 0, exeSha256: '', argv },
    files: withRenewedInPlace(model.host.files),
  }
}
