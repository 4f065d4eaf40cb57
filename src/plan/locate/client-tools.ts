/** Decides which binaries and certificates a host uses to query a cluster that was found on it. */
import { X509Certificate } from 'node:crypto'
import { isPlainUrl, type Member } from '../../cluster/member.js'
import type { CheckedFile, EtcdCandidate, FileToCheck } from '../../cluster/observed-host.js'
import {
  tlsFilePaths,
  parentOf,
  type GivenPaths,
  type DiscoveredMember,
  type Tool,
  type ClientTools,
  UNVERIFIED_TLS,
} from '../../cluster/paths.js'
import { usesAutoTls } from '../../etcd/settings/in-force.js'
import { settingsInConfig } from '../../etcd/settings/settings.js'
import { listensOnlyPlain } from '../../etcd/settings/tls.js'
import { startSettings } from '../../etcd/unit/found-start.js'
import { isTrustedBy } from '../../pki/trust.js'
import { metricsUrlOf, quotaOf } from './choose-cluster.js'

/** Returns the candidate paths of a binary, in order of preference. */
export const binaryCandidates = (
  { running }: EtcdCandidate,
  { binDir }: GivenPaths,
  tool: Tool,
): readonly string[] => {
  if (binDir !== undefined) return [`${binDir}/${tool}`]
  const program = running?.program ?? ''
  if (tool === 'etcd') return [program]
  return [...new Set([parentOf(program), '/usr/local/bin', '/usr/bin'])].map(
    (directory) => `${directory}/${tool}`,
  )
}

/**
 * Returns the directory in which a running etcd keeps the certificates that it has generated itself;
 * undefined unless it serves clients with such a certificate (server/embed/config.go, ClientSelfCert).
 */
const autoTlsDirectory = (etcd: EtcdCandidate): string | undefined =>
  etcd.running && usesAutoTls(startSettings(etcd)?.knownFlags ?? [], 'auto-tls')
    ? `${etcd.running.dataDir}/fixtures`
    : undefined

/**
 * Returns an etcd's TLS paths: its server certificate (`served`), its CA for clients (`trusted`), and the
 * `ca` and certificate-key `pairs` for querying it. `ca` and `pairs` come from `ca-dir` if given, else from
 * etcd's settings, the server's pair first.
 */
const tlsFiles = (etcd: EtcdCandidate, { caDir }: GivenPaths) => {
  const settings = startSettings(etcd)
  const path = (flag: string): string => settings?.path(flag) ?? ''
  const autoTlsDir = autoTlsDirectory(etcd)
  if (autoTlsDir) return { served: `${autoTlsDir}/client/cert.pem`, trusted: '', ca: '', pairs: [] }
  const [served, trusted] = [path('cert-file'), path('trusted-ca-file')]
  if (caDir !== undefined) {
    const { ca, serverCertificate: certificate, serverKey: key } = tlsFilePaths({ caDir })
    return { served, trusted, ca, pairs: [{ certificate, key }] }
  }
  const pairs = ['', 'peer-', 'peer-client-']
    .map((prefix) => ({ certificate: path(`${prefix}cert-file`), key: path(`${prefix}key-file`) }))
    .filter(({ certificate, key }) => certificate !== '' && key !== '')
  return { served, trusted, ca: trusted || path('peer-trusted-ca-file') || served, pairs }
}

/** Returns the paths of the peer certificate and CA, if peers use TLS with other files than clients. */
const separatePeerFiles = (etcd: EtcdCandidate): Record<'certificate' | 'ca', string> | undefined => {
  const settings = startSettings(etcd)
  if (!settings || listensOnlyPlain(settings.knownFlags, 'peer')) return undefined
  const { path } = settings
  const [certificate, ca] = [path('peer-cert-file'), path('peer-trusted-ca-file')]
  const isShared = certificate === path('cert-file') && ca === path('trusted-ca-file')
  return certificate === '' || isShared ? undefined : { certificate, ca }
}

export const filesToCheck = (kind: FileToCheck['kind'], paths: readonly string[]): readonly FileToCheck[] =>
  [...new Set(paths)].filter((path) => path.startsWith('/')).map((path) => ({ kind, path }))

/** Returns the files that must be checked on the host before `decideDiscovery`. */
export const filesToCheckForDiscovery = (etcd: EtcdCandidate, given: GivenPaths): readonly FileToCheck[] => {
  const { served, trusted, ca, pairs } = tlsFiles(etcd, given)
  const binaries = (['etcd', 'etcdctl', 'etcdutl'] as const).flatMap((tool) =>
    binaryCandidates(etcd, given, tool),
  )
  const certificates = [
    served,
    ca,
    trusted,
    ...pairs.map(({ certificate }) => certificate),
    ...Object.values(separatePeerFiles(etcd) ?? {}),
  ]
  const keys = pairs.map(({ key }) => key)
  return [
    ...filesToCheck('program', binaries),
    ...filesToCheck('certificate', certificates),
    ...filesToCheck('key', keys),
  ]
}

type Files = readonly CheckedFile[]
const isUsable = (files: Files, path: string): boolean =>
  files.some((file) => file.path === path && file.state === 'ok')
const pemAt = (files: Files, path: string): string => files.find((file) => file.path === path)?.content ?? ''

/**
 * Builds a member's discovery from its etcd, the inputs and the checked files. If its host cannot query the
 * cluster, the client tools are replaced by the reason, as text.
 */
export const decideDiscovery = (
  member: Member,
  etcd: EtcdCandidate | undefined,
  given: GivenPaths,
  files: Files,
): DiscoveredMember => {
  const { owner = '', serviceName, isPod } = etcd ?? {}
  const names = { owner, ...(serviceName !== undefined && { serviceName }), ...(isPod && { isPod }) }
  if (etcd?.running === undefined) {
    const toolsOrReason = etcd ? `${owner} is stopped` : 'its host has no etcd of this cluster'
    return { ...names, dataDir: '', pems: { certificate: '', ca: '' }, toolsOrReason }
  }
  const { process, dataDir } = etcd.running
  const { served, trusted, ca } = tlsFiles(etcd, given)
  const peer = separatePeerFiles(etcd)
  const metricsUrl = metricsUrlOf(member, etcd)
  const autoTlsCertDir = autoTlsDirectory(etcd)
  const programs = chooseBinaries(etcd, given, files)
  const tls = isPlainUrl(member.clientUrl)
    ? tlsForPlainMember(etcd, given, files)
    : chooseTls(etcd, given, files)
  return {
    ...names,
    process,
    dataDir: given.dataDir ?? dataDir,
    quotaBytes: quotaOf(etcd),
    ...(etcd.config?.lines && { config: settingsInConfig(etcd.config) }),
    ...(metricsUrl !== undefined && { metricsUrl }),
    pems: {
      certificate: pemAt(files, served),
      ca: pemAt(files, trusted) || pemAt(files, ca),
      ...(peer && { peer: { certificate: pemAt(files, peer.certificate), ca: pemAt(files, peer.ca) } }),
      ...(process.container !== '' && { isInContainer: true }),
      ...(autoTlsCertDir && { autoTlsCertDir }),
    },
    toolsOrReason:
      typeof programs === 'string'
        ? programs
        : typeof tls === 'string'
          ? tls
          : { process, programs, ...(tls && { tls }) },
  }
}

/**
 * Returns the first usable path of each of etcd, etcdctl and etcdutl, or a clause that says why there is no
 * etcdctl.
 */
const chooseBinaries = (
  etcd: EtcdCandidate,
  given: GivenPaths,
  files: Files,
): ClientTools['programs'] | string => {
  const find = (tool: Tool): string =>
    binaryCandidates(etcd, given, tool).find((path) => isUsable(files, path)) ?? ''
  if (find('etcdctl') !== '')
    return { etcd: find('etcd'), etcdctl: find('etcdctl'), etcdutl: find('etcdutl') }
  const paths = binaryCandidates(etcd, given, 'etcdctl')
  const unsafe = files.find(({ path, state }) => state === 'unsafe' && paths.includes(path))
  return unsafe
    ? `another user could replace ${unsafe.path} (make it and its directories writable only by root)`
    : `there is no ${paths.join(' or ')} (install etcdctl, or ${given.binDir ? 'omit' : 'set'} bin-dir)`
}

/**
 * Returns the CA file and the first certificate and key that etcd would accept from a client, or a clause on
 * why there are none.
 */
const chooseTls = (etcd: EtcdCandidate, given: GivenPaths, files: Files): ClientTools['tls'] | string => {
  if (autoTlsDirectory(etcd)) return UNVERIFIED_TLS
  const { trusted, ca, pairs } = tlsFiles(etcd, given)
  // Without a trusted CA, etcd asks for no client certificate.
  const isAccepted = (pem: string): boolean =>
    trusted === '' || (allowsClientAuth(pem) && isTrustedBy(pem, pemAt(files, ca)))
  const pair = pairs.find(
    ({ certificate, key }) =>
      [ca, certificate, key].every((path) => isUsable(files, path)) && isAccepted(pemAt(files, certificate)),
  )
  if (pair) return { ca, ...pair }
  const missing = files
    .filter(({ kind, state }) => kind !== 'program' && state !== 'ok')
    .map(({ path }) => path)
  const problem =
    missing.length > 0
      ? `the user of etcd cannot find or read ${missing.join(', ')}`
      : 'none of its certificates is valid for a client of etcd'
  return `${problem} (${given.caDir ? 'omit ca-dir, or set it' : 'set ca-dir'} to a directory with a client's ca.pem, etcd.pem and etcd-key.pem)`
}

/**
 * Returns the TLS files for a member that advertises plain HTTP and serves TLS too, if any fit. All members
 * are queried with these files while plain HTTP is being disabled.
 */
const tlsForPlainMember = (etcd: EtcdCandidate, given: GivenPaths, files: Files): ClientTools['tls'] => {
  const urls = startSettings(etcd)?.urls('listen-client-urls') ?? []
  const tls = urls.some((url) => url.startsWith('https:')) ? chooseTls(etcd, given, files) : undefined
  return typeof tls === 'string' ? undefined : tls
}

/** The extended key usages clientAuth and anyExtendedKeyUsage (RFC 5280, 4.2.1.12). */
const CLIENT_USAGES = ['1.3.6.1.5.5.7.3.2', '2.5.29.37.0']

/** Checks whether a client may use a certificate. One without extended key usages allows all. */
const allowsClientAuth = (pem: string): boolean => {
  try {
    const usages = new X509Certificate(pem).keyUsage as readonly string[] | undefined
    return usages?.some((usage) => CLIENT_USAGES.includes(usage)) ?? true
  } catch {
    return false
  }
}
