/** Compares the settings of a running etcd with what the kernel and etcd itself report about it. */
import { isLoopbackAddress } from '../../cluster/addresses.js'
import { type EtcdFlag, lastFlag } from '../../cluster/desired.js'
import { bareHost, canonicalAddress, isIpAddress, isPlainUrl, type Socket } from '../../cluster/member.js'
import { canonicalValue } from './config-keys.js'
import { QUOTA_FLAG, quotaFor } from './quota.js'

/** What was observed of a running etcd. Each field is undefined if it could not be read. */
export interface ObservedEtcd {
  readonly settings: readonly EtcdFlag[] | undefined
  readonly sockets: readonly Socket[] | undefined
  /** The quota of its database in bytes, as etcd reports it. */
  readonly quotaBytes: number | undefined
}

export interface SettingsCheck {
  /** One entry for each setting that is not in effect. */
  readonly mismatches: readonly {
    readonly kind: 'port-still-open' | 'port-not-open' | 'quota-not-in-force'
    readonly problem: string
  }[]
  /** A clause for each thing that could not be checked. */
  readonly unchecked: readonly string[]
}

/** The settings that open sockets, with their defaults (server/embed/config.go). */
const LISTENERS = {
  'listen-client-urls': 'http://localhost:2379',
  'listen-client-http-urls': '',
  'listen-peer-urls': 'http://localhost:2380',
  'listen-metrics-urls': '',
} as const

export type Listener = keyof typeof LISTENERS

/** Returns the TCP sockets that a list of URLs names. An address may be a host name; a bad port is NaN. */
export const socketsIn = (urls: string): readonly (Socket & { readonly isPlain: boolean })[] =>
  urls
    .split(',')
    .map((url) => url.trim())
    .filter((url) => url.startsWith('http'))
    .map((url) => {
      const colon = url.lastIndexOf(':')
      return {
        address: canonicalAddress(bareHost(url.slice(url.indexOf('//') + 2, colon))),
        port: Number.parseInt(url.slice(colon + 1), 10),
        isPlain: isPlainUrl(url),
      }
    })

/**
 * Returns the TCP sockets that a `--listen-*-urls` setting names. Returns none if it is not set, although
 * etcd may then use a default.
 */
export const socketsOf = (settings: readonly EtcdFlag[], flag: Listener) =>
  socketsIn(lastFlag(settings, flag) ?? '')

/** Returns the advertised `http` client URLs at whose port etcd serves only TLS. */
export const misadvertisedUrls = (settings: readonly EtcdFlag[]): readonly string[] =>
  socketsIn(lastFlag(settings, 'advertise-client-urls') ?? '').flatMap((advertised) => {
    const listeners = socketsOf(settings, 'listen-client-urls').filter(
      ({ port, address }) =>
        port === advertised.port && (address === advertised.address || isEveryAddress(address)),
    )
    const isTlsOnly = listeners.length > 0 && listeners.every(({ isPlain }) => !isPlain)
    return advertised.isPlain && isTlsOnly ? `http://${describeSocket(advertised)}` : []
  })

export const servesClientsWithTls = (settings: readonly EtcdFlag[]): boolean =>
  socketsOf(settings, 'listen-client-urls').some(({ isPlain }) => !isPlain)

/** In Go, each of these addresses covers both IPv4 and IPv6. */
export const isEveryAddress = (address: string): boolean => ['', '0.0.0.0', '::'].includes(address)

/** Checks whether an open socket may be the `configured` one, whose host name may stand for any address. */
const matchesListenAddress = (configured: Socket, { address, port }: Socket): boolean => {
  if (configured.port !== port) return false
  if (isEveryAddress(configured.address)) return isEveryAddress(address)
  if (configured.address === 'localhost') return isLoopbackAddress(address)
  return configured.address === address || !isIpAddress(configured.address)
}

const describeSocket = ({ address, port }: Socket): string =>
  `${address.includes(':') ? `[${address}]` : address}:${port}`

/**
 * Compares an etcd's open sockets with its listen URLs, or their defaults. Returns an error for each surplus
 * socket and each missing one. Reports the check as not made if the sockets or a port are unknown.
 */
const checkSockets = (settings: readonly EtcdFlag[], sockets: ObservedEtcd['sockets']): SettingsCheck => {
  const configured = Object.entries(LISTENERS).flatMap(([flag, fallback]) =>
    socketsIn((lastFlag(settings, flag) ?? '') || fallback).map((socket) => ({ ...socket, flag })),
  )
  // The kernel chooses a port for 0.
  if (sockets === undefined || configured.some(({ port }) => !port))
    return { mismatches: [], unchecked: ['at which addresses it listens'] }
  const surplus = sockets.filter((socket) => !configured.some((one) => matchesListenAddress(one, socket)))
  const missing = configured.filter((one) => !sockets.some((socket) => matchesListenAddress(one, socket)))
  const mismatches: SettingsCheck['mismatches'] = [
    ...surplus.map((socket) => ({
      kind: 'port-still-open' as const,
      problem: `it listens at ${describeSocket(socket)}, which its settings do not name`,
    })),
    ...missing.map((socket) => ({
      kind: 'port-not-open' as const,
      problem: `it does not listen at ${describeSocket(socket)}, which --${socket.flag} names`,
    })),
  ]
  return { mismatches, unchecked: [] }
}

/**
 * Returns an error if the quota that an etcd reports differs from its `--quota-backend-bytes`. A quota that
 * is set but cannot be compared is reported as unchecked.
 */
const checkQuota = (settings: readonly EtcdFlag[], reported: ObservedEtcd['quotaBytes']): SettingsCheck => {
  const value = lastFlag(settings, QUOTA_FLAG) ?? ''
  // Go also reads octal and hex numbers. Without a quota there is nothing to report.
  const isDecimal = /^(?:[1-9]\d{0,14}|0|)$/.test(value)
  if (reported === undefined || !isDecimal)
    return { mismatches: [], unchecked: value === '' || value.startsWith('-') ? [] : ['which quota it has'] }
  const expected = quotaFor(value)
  const problem = `it reports a quota of ${reported} bytes, and its settings say ${expected}`
  return { mismatches: reported === expected ? [] : [{ kind: 'quota-not-in-force', problem }], unchecked: [] }
}

/** Compares an etcd's open sockets and quota with its settings, and lists what could not be checked. */
export const compareWithSettings = ({ settings, sockets, quotaBytes }: ObservedEtcd): SettingsCheck => {
  if (settings === undefined) return { mismatches: [], unchecked: ['whether its settings are in effect'] }
  const parts = [checkSockets(settings, sockets), checkQuota(settings, quotaBytes)]
  return {
    mismatches: parts.flatMap(({ mismatches }) => mismatches),
    unchecked: parts.flatMap(({ unchecked }) => unchecked),
  }
}

/**
 * Checks whether etcd makes its own certificate for clients (`auto-tls`) or for peers. It ignores the flag if
 * it is given a certificate (server/embed/config.go, ClientSelfCert and PeerSelfCert).
 */
export const usesAutoTls = (settings: readonly EtcdFlag[], name: 'auto-tls' | 'peer-auto-tls'): boolean =>
  canonicalValue({ name, value: lastFlag(settings, name) ?? '' }) === 'true' &&
  !lastFlag(settings, name.replace('auto-tls', 'cert-file'))
