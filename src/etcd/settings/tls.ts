/**
 * The settings that take a member from plain HTTP to TLS. etcd serves both on one client port if both URLs
 * are listed (server/embed/etcd.go, configureClientListeners). A peer port serves only one of them.
 */
import { isLoopbackAddress } from '../../cluster/addresses.js'
import { type EtcdFlag, lastFlag } from '../../cluster/desired.js'
import { isPlainUrl, withScheme } from '../../cluster/member.js'
import type { TlsStep } from '../../cluster/target.js'
import { isOnValue } from '../flags/catalogue.js'
import { socketsIn, usesAutoTls } from './in-force.js'

/** In order: add a TLS listener for clients, move the peers to TLS, then close plain HTTP for clients. */
export const TLS_STEPS: readonly TlsStep[] = ['listen', 'peers', 'close']

/** The TLS step that a member must reach, and the certificate flags that it lacks. */
export interface TlsRequest {
  readonly step: TlsStep
  readonly flags: readonly EtcdFlag[]
}

type Flags = readonly EtcdFlag[]

/** The settings that have a scheme, with their defaults (server/embed/config.go). */
const DEFAULT_URLS = {
  'listen-client-urls': 'http://localhost:2379',
  'advertise-client-urls': 'http://localhost:2379',
  'listen-client-http-urls': '',
  'listen-peer-urls': 'http://localhost:2380',
  'initial-advertise-peer-urls': 'http://localhost:2380',
} as const

type UrlFlag = keyof typeof DEFAULT_URLS

/** Returns the URLs that these settings have in effect, which may be etcd's defaults. */
export const urlsInEffect = (settings: Flags, ...names: readonly UrlFlag[]): readonly string[] =>
  names
    .flatMap((name) => (lastFlag(settings, name) || DEFAULT_URLS[name]).split(','))
    .flatMap((url) => url.trim() || [])

const isOnLoopback = (url: string): boolean =>
  socketsIn(url).some(({ address }) => isLoopbackAddress(address))
const isPlainOnNetwork = (url: string): boolean => isPlainUrl(url) && !isOnLoopback(url)
const withHttps = (url: string): string => withScheme(url, 'https')

/**
 * Checks whether a member offers clients plain HTTP. A further listener on loopback is ignored, because
 * `local-http-listener` controls it.
 */
export const servesPlainClients = (settings: Flags): boolean =>
  urlsInEffect(settings, 'advertise-client-urls').some(isPlainUrl) ||
  urlsInEffect(settings, 'listen-client-urls', 'listen-client-http-urls').some(isPlainOnNetwork)

export const servesPlainPeers = (settings: Flags): boolean =>
  urlsInEffect(settings, 'listen-peer-urls', 'initial-advertise-peer-urls').some(isPlainUrl)

/**
 * Returns the listeners on the network that have no TLS, although the member requires client certificates. A
 * trusted CA is enough for that (client/pkg/transport/listener.go, ServerConfig). Returns none for a member
 * that `tls: both` is moving to TLS, which still advertises plain HTTP and serves both on each client port.
 */
export const listenersBesideMutualTls = (settings: Flags): readonly string[] => {
  const requiresCertificates = Boolean(lastFlag(settings, 'trusted-ca-file')) || hasClientCertAuth(settings)
  const isMovingToTls =
    urlsInEffect(settings, 'advertise-client-urls').some(isPlainUrl) && !lacksTlsStep(settings, 'listen')
  if (!requiresCertificates || listensOnlyPlain(settings, 'client') || isMovingToTls) return []
  return urlsInEffect(settings, 'listen-client-urls', 'listen-client-http-urls', 'listen-peer-urls').filter(
    isPlainOnNetwork,
  )
}

/** Checks whether no listener of a port has TLS. Its TLS settings have no effect then. */
export const listensOnlyPlain = (settings: Flags, port: 'client' | 'peer'): boolean =>
  urlsInEffect(settings, `listen-${port}-urls`).every((url) => /^(http|unix):/.test(url))

/**
 * Returns the usages that peers require of `--peer-cert-file`. A member also dials its peers with that file,
 * unless it has another one for that (client/pkg/transport/listener.go, baseConfig).
 */
export const peerCertificateUsages = (settings: Flags): readonly ('serverAuth' | 'clientAuth')[] =>
  lastFlag(settings, 'peer-client-cert-file') ? ['serverAuth'] : ['serverAuth', 'clientAuth']

/** Checks whether a member serves a port with a certificate that it has made itself. */
export const servesWithAutoTls = (settings: Flags): boolean =>
  (usesAutoTls(settings, 'auto-tls') && !listensOnlyPlain(settings, 'client')) ||
  (usesAutoTls(settings, 'peer-auto-tls') && !listensOnlyPlain(settings, 'peer'))

/** Checks for `--client-cert-auth`, with which etcd takes a certificate's common name as the user. */
export const hasClientCertAuth = (flags: Flags): boolean =>
  isOnValue(lastFlag(flags, 'client-cert-auth') ?? '')

/**
 * Reports a new `--client-cert-auth` in `args` that is unsafe with the member's `next` settings. With plain
 * HTTP, the JSON gateway would let anybody act as the member's user. Without a CA, no client could connect.
 */
export const clientCertAuthFindings = (args: Flags, current: Flags, next: Flags) => {
  const isPlain = servesPlainClients(next)
  const isNew = hasClientCertAuth(args) && !hasClientCertAuth(current)
  if (!isNew || (!isPlain && lastFlag(next, 'trusted-ca-file'))) return []
  return [
    {
      kind: 'certificate-names-without-tls' as const,
      problem: isPlain
        ? "serves plain HTTP, where --client-cert-auth would let anybody act under the member's name"
        : 'trusts no CA for clients, so --client-cert-auth would lock all of them out',
      next: `take that flag out of etcd-args${isPlain ? ', and add it after a deploy with tls: only' : ''}`,
    },
  ]
}

/** Returns the prefixes of the TLS flags of each port that serves plain HTTP and has no certificate. */
export const portsWithoutCertificate = (settings: Flags): readonly ('' | 'peer-')[] =>
  (['', 'peer-'] as const).filter(
    (prefix) =>
      (prefix === '' ? servesPlainClients : servesPlainPeers)(settings) &&
      !lastFlag(settings, `${prefix}cert-file`),
  )

/** Checks whether a member with these settings has yet to take a step. */
export const lacksTlsStep = (settings: Flags, step: TlsStep): boolean => {
  if (step === 'peers') return servesPlainPeers(settings)
  if (step === 'close') return servesPlainClients(settings)
  const urls = urlsInEffect(settings, 'listen-client-urls')
  const lacksListener =
    urls.every((url) => !url.startsWith('https:')) ||
    urls.some((url) => isPlainOnNetwork(url) && !urls.includes(withHttps(url)))
  return portsWithoutCertificate(settings).length > 0 || (servesPlainClients(settings) && lacksListener)
}

/** Returns the request that covers both. A member never goes back to an earlier step. */
export const mergeTlsRequests = (...all: readonly (TlsRequest | undefined)[]): TlsRequest | undefined => {
  const step = TLS_STEPS.findLast((one) => all.some((request) => request?.step === one))
  const flags = new Map(all.flatMap((request) => request?.flags ?? []).map((flag) => [flag.name, flag]))
  return step && { step, flags: [...flags.values()] }
}

/**
 * Returns the flags that bring these settings to the requested step. Each plain URL gets TLS at the same
 * address and port. With `keepsLoopback`, clients on loopback can still use plain HTTP after the last step.
 */
export const tlsEdits = (settings: Flags, request: TlsRequest | undefined, keepsLoopback = false): Flags => {
  if (request === undefined) return []
  const { step, flags } = request
  const edit = (name: UrlFlag, staysPlain: (url: string) => boolean, getsTls = true): EtcdFlag => {
    const urls = urlsInEffect(settings, name).flatMap((url) => [
      ...(staysPlain(url) ? [url] : []),
      ...(getsTls ? [withHttps(url)] : []),
    ])
    return { name, value: [...new Set(urls)].join(',') }
  }
  const closesPlain = step === 'close'
  const forClients = [
    edit('listen-client-urls', (url) => !closesPlain || (keepsLoopback && isOnLoopback(url))),
    // Patroni and clients with auto-sync follow the advertised URLs, even if they have no certificate yet.
    // The flag is always set, because etcd does not start with listeners and no advertised URL.
    edit('advertise-client-urls', () => !closesPlain, closesPlain),
  ]
  const forPeers = [edit('listen-peer-urls', () => false), edit('initial-advertise-peer-urls', () => false)]
  return [
    ...flags,
    ...(servesPlainClients(settings) ? forClients : []),
    ...(step !== 'listen' && servesPlainPeers(settings) ? forPeers : []),
  ]
}

/** Checks whether a setting has the same addresses and ports before and after, whatever their schemes. */
export const keepsAddresses = (name: string, before: Flags, after: Flags): boolean => {
  const addresses = (settings: Flags) =>
    [...new Set(urlsInEffect(settings, name as UrlFlag).map(withHttps))].join()
  return Object.hasOwn(DEFAULT_URLS, name) && addresses(before) === addresses(after)
}

/** Returns a list of URLs with TLS in place of plain HTTP, except for listeners on loopback. */
export const withoutPlainUrls = ({ name, value }: EtcdFlag): EtcdFlag => {
  const urls = value
    .split(',')
    .map((url) => (name === 'listen-client-urls' && isOnLoopback(url) ? url : withHttps(url)))
  return { name, value: [...new Set(urls)].join(',') }
}
