/**
 * Builds the flags of a member in etcd-deploy's layout. "Inherited" settings come from the unit that another
 * tool wrote for the member, before it moved to this layout.
 */

import { bindAddresses, hasAddressOptions, localUrl, withAddress } from '../../cluster/addresses.js'
import {
  type Desired,
  desiredFor,
  type EtcdFlag,
  type InheritedSettings,
  lastFlag,
  layoutOf,
  type MemberLayouts,
  requestedFlagValues,
} from '../../cluster/desired.js'
import { type Member, bareHost, isIpAddress } from '../../cluster/member.js'
import { tlsFilePaths, walDirFlag } from '../../cluster/paths.js'
import type { TargetState } from '../../cluster/target.js'
import { translateIfTooNew } from '../releases/downgrade-flags.js'
import { isRemovedFlag, translateFlag } from '../releases/upgrade-flags.js'
import { ALLOWED_CN, ALLOWED_HOSTNAME, isValidAllowedCn, commonNameIn } from '../settings/peer-names.js'
import { QUOTA_FLAG, quotaFor } from '../settings/quota.js'
import { withoutPlainUrls } from '../settings/tls.js'
import { isGoFalse } from './catalogue.js'

/** The port for metrics, unless another cluster on the hosts has it. */
export const METRICS_PORT = 2381

/**
 * Returns the loopback URL without TLS at which etcd-deploy reads a member's readiness, peer connections and
 * versions. Every member serves it from the start, whatever `metrics-urls` adds.
 */
export const metricsUrlAt = (port = METRICS_PORT): string => `http://127.0.0.1:${port}`

export const METRICS_URL = metricsUrlAt()

/** The placeholder for a member's client or peer port in inherited URLs. */
export const PORT_PLACEHOLDER = '{port}'

/** The flags in which another tool may have given a member more URLs than etcd-deploy would. */
export const URL_FLAGS = ['listen-peer-urls', 'listen-client-urls', 'advertise-client-urls'] as const

/** The placeholder for a member's own address in `metrics-urls`. */
export const ADDRESS_PLACEHOLDER = '{address}'

/** A URL to listen at, as `metrics-urls` has it. */
export interface MetricsUrl {
  readonly scheme: 'http' | 'https'
  /** An IP address (IPv6 in brackets), or ADDRESS_PLACEHOLDER. */
  readonly host: string
  readonly port: number
}

/** Parses exactly `SCHEME://HOST:PORT`. Returns undefined for anything else. */
export const splitListenUrl = (url: string): MetricsUrl | undefined => {
  const [, scheme, host, port] = /^(https?):\/\/(\[[\da-f:.]+\]|[\w.{}-]+):(\d{1,5})\/?$/i.exec(url) ?? []
  if (scheme === undefined || host === undefined) return undefined
  return { scheme: scheme.toLowerCase() === 'http' ? 'http' : 'https', host, port: Number(port) }
}

/** In Go, `0.0.0.0` and `[::]` both cover IPv4 and IPv6. */
export const isWildcardUrl = ({ host }: MetricsUrl): boolean => host === '0.0.0.0' || host === '[::]'

export const isLoopbackMetricsUrl = ({ host }: MetricsUrl): boolean =>
  host.startsWith('127.') || host === '[::1]'

/** Checks whether a metrics URL answers at this port of loopback without TLS. */
export const coversLoopback = (url: string, port = METRICS_PORT): boolean => {
  const parts = splitListenUrl(url)
  return (
    parts?.scheme === 'http' &&
    parts.port === port &&
    (isWildcardUrl(parts) || ['127.0.0.1', 'localhost'].includes(parts.host))
  )
}

/**
 * Returns a member's `--listen-metrics-urls`: those in `metrics-urls`, preceded by etcd-deploy's loopback URL
 * unless one of them already answers there.
 */
export const listenMetricsUrls = ({ etcd }: Pick<Desired, 'etcd'>, member: Member): string => {
  const address = /^https:\/\/(.*):\d+$/.exec(localUrl(member, member.clientUrl))?.[1] ?? ''
  const urls = (etcd.metricsUrls ?? []).map((url) => url.replace(ADDRESS_PLACEHOLDER, address))
  const isCovered = urls.some((url) => coversLoopback(url, etcd.metricsPort))
  return [...new Set(isCovered ? urls : [metricsUrlAt(etcd.metricsPort), ...urls])].join(',')
}

/** Returns the ports of all metrics URLs, each once, beginning with the one that etcd-deploy reads. */
export const metricsPorts = ({
  metricsUrls = [],
  metricsPort = METRICS_PORT,
}: Pick<Desired['etcd'], 'metricsUrls' | 'metricsPort'>): readonly number[] => [
  ...new Set([metricsPort, ...metricsUrls.flatMap((url) => splitListenUrl(url)?.port ?? [])]),
]

/**
 * Returns the flags, URLs and unit lines that a member keeps from another tool's unit, if it had one.
 * `etcd-args` overrides these flags, and `tls: only` ends plain HTTP in the URLs. A flag that the release
 * lacks is translated. If that is impossible the flag stays, so that the change of release is refused.
 */
export const inheritedSettingsOf = (
  { etcd, tls, release: { version } }: Desired,
  member: Member,
): InheritedSettings | undefined => {
  const inherited = etcd.inherited?.find((one) => one.member === member.name)
  if (inherited === undefined) return undefined
  const flags = new Map<string, string>()
  for (const old of inherited.flags) {
    const successors = version !== '' && isRemovedFlag(version, old) && translateFlag(version, old)
    for (const { name, value } of successors || translateIfTooNew(version, old)) {
      flags.set(name, name === 'feature-gates' && flags.has(name) ? `${flags.get(name)},${value}` : value)
    }
  }
  for (const { name } of etcd.args) flags.delete(name)
  const urls = tls === 'only' ? inherited.urls.map(withoutPlainUrls) : inherited.urls
  return { ...inherited, urls, flags: [...flags].map(([name, value]) => ({ name, value })) }
}

/**
 * Returns the URLs that a member keeps for a flag from another tool's unit, with the address and port of
 * `url` in place of the placeholders. Undefined if it keeps none.
 */
const inheritedUrls = (
  inherited: InheritedSettings | undefined,
  flag: (typeof URL_FLAGS)[number],
  url: string,
): string | undefined => {
  const template = inherited?.urls.find(({ name }) => name === flag)?.value
  return template
    ?.replaceAll(ADDRESS_PLACEHOLDER, splitUrl(url).hostname)
    .replaceAll(PORT_PLACEHOLDER, splitUrl(url).port)
}

/** A flag that is set unless `etcd-args` says otherwise. */
export interface TuningFlag extends EtcdFlag {
  /**
   * Earlier defaults of etcd-deploy. A member that runs with one retains it, because updating etcd-deploy
   * must not cause a restart. Any other value was set by hand, and is corrected.
   */
  readonly formerDefaults?: readonly string[]
}

/** etcd uses the cluster token once, with the initial peer URLs, to derive the cluster ID. */
export const TOKEN_FLAG = 'initial-cluster-token'

/** Returns the flags that the named member retains because the inputs do not set them. */
export const retainedFlagsOf = ({ etcd }: Pick<TargetState, 'etcd'>, name: string): readonly EtcdFlag[] =>
  etcd.retainedFlags?.find(({ member }) => member === name)?.flags ?? []

/**
 * Selects the current flags of a member that stay if the inputs do not set them: the cluster's token, and
 * tuning values that were once etcd-deploy's defaults. `currentValue` looks up a flag of the member.
 */
export const flagsToRetain = (
  { clusterToken, args }: Pick<Desired['etcd'], 'clusterToken' | 'args'>,
  currentValue: (name: string) => string | undefined,
  tuning: readonly TuningFlag[],
): readonly EtcdFlag[] => [
  ...(clusterToken === '' ? flagIfSet(TOKEN_FLAG, currentValue(TOKEN_FLAG)) : []),
  ...tuning.flatMap(({ name, formerDefaults = [] }) => {
    const value = currentValue(name)
    const isInEtcdArgs = args.some((flag) => flag.name === name)
    return isInEtcdArgs || value === undefined || !formerDefaults.includes(value)
      ? []
      : flagIfSet(name, value)
  }),
]

const flagIfSet = (name: string, value: string | undefined): readonly EtcdFlag[] =>
  value === undefined ? [] : [{ name, value }]

export interface FlagOptions {
  /** Values from an existing unit that override the computed ones, by flag name without dashes. */
  readonly flagOverrides?: ReadonlyMap<string, string>
}

/** Defaults from the installer kubeasz. If you change a value, add the old one to `formerDefaults`. */
export const TUNING: readonly TuningFlag[] = [
  { name: 'snapshot-count', value: '50000' },
  { name: 'auto-compaction-retention', value: '1' },
  { name: 'auto-compaction-mode', value: 'periodic' },
  { name: 'max-request-bytes', value: '10485760' },
  { name: 'quota-backend-bytes', value: '8589934592' },
]

/**
 * Returns a member's flags in order: those of kubeasz's setup guide, etcd-deploy's, the inherited ones and
 * the user's. The last two replace tuning values in place. A member from another tool gets no default tuning.
 * `options.flagOverrides` overrides values.
 */
export const memberFlags = (
  desired: Desired,
  member: Member,
  options: FlagOptions = {},
): readonly EtcdFlag[] => {
  const { layout, etcd, members } = desired
  const paths = tlsFilePaths(layout)
  const inherited = inheritedSettingsOf(desired, member)
  const args = new Map([...(inherited?.flags ?? []), ...etcd.args].map(({ name, value }) => [name, value]))
  limitPeerPort(desired, args)
  // The list below always sets this flag.
  args.delete('client-cert-auth')
  const retained = new Map(retainedFlagsOf(desired, member.name).map(({ name, value }) => [name, value]))
  const token = retained.get(TOKEN_FLAG) ?? etcd.clusterToken
  // Our values would change a cluster that has run with etcd's own, for example by compacting its history.
  const tuning = TUNING.filter(({ name }) => inherited === undefined || args.has(name)).map(
    ({ name, value }) => ({ name, value: args.get(name) ?? retained.get(name) ?? value }),
  )
  const tuningNames = new Set(TUNING.map(({ name }) => name))
  const flags = [
    { name: 'name', value: member.name },
    { name: 'cert-file', value: paths.serverCertificate },
    { name: 'key-file', value: paths.serverKey },
    { name: 'peer-cert-file', value: paths.peerCertificate },
    { name: 'peer-key-file', value: paths.peerKey },
    { name: 'trusted-ca-file', value: paths.ca },
    { name: 'peer-trusted-ca-file', value: paths.ca },
    { name: 'initial-advertise-peer-urls', value: member.peerUrl },
    { name: 'listen-peer-urls', value: listenPeerUrls(member, inherited) },
    { name: 'listen-client-urls', value: listenClientUrls(desired, member, inherited) },
    {
      name: 'advertise-client-urls',
      value: inheritedUrls(inherited, 'advertise-client-urls', member.clientUrl) ?? member.clientUrl,
    },
    ...(token === '' ? [] : [{ name: TOKEN_FLAG, value: token }]),
    { name: 'initial-cluster', value: members.map(({ name, peerUrl }) => `${name}=${peerUrl}`).join(',') },
    { name: 'initial-cluster-state', value: 'new' },
    { name: 'data-dir', value: layout.dataDir },
    { name: 'wal-dir', value: walDirFlag(layout) },
    ...tuning,
    { name: 'client-cert-auth', value: 'true' },
    { name: 'peer-client-cert-auth', value: 'true' },
    { name: 'listen-metrics-urls', value: listenMetricsUrls(desired, member) },
    ...[...args].filter(([name]) => !tuningNames.has(name)).map(([name, value]) => ({ name, value })),
  ]
  return flags.map(({ name, value }) => ({ name, value: options.flagOverrides?.get(name) ?? value }))
}

/**
 * Adds `--peer-cert-allowed-cn` to `args` if the cluster admits only members and `args` has no such
 * restriction. Removes the flag if it is empty, because etcd would then admit only certificates without a
 * name.
 */
const limitPeerPort = ({ etcd, layout, certificates }: Desired, args: Map<string, string>): void => {
  if (args.get(ALLOWED_CN) === '') args.delete(ALLOWED_CN)
  else if (etcd.membersOnly && !layout.adopted && !args.has(ALLOWED_CN) && !args.get(ALLOWED_HOSTNAME)) {
    const name = commonNameIn(certificates.subject)
    if (isValidAllowedCn(name)) args.set(ALLOWED_CN, name)
  }
}

/** Returns `--listen-peer-urls`. The options `listen=` and `peer=` in `hosts` override inherited URLs. */
export const listenPeerUrls = (member: Member, inherited?: InheritedSettings): string => {
  if (hasAddressOptions(member)) return urlsAt(member.peerUrl, bindAddresses(member).peer)
  const url = listenUrl(member.peerUrl)
  return inheritedUrls(inherited, 'listen-peer-urls', url) ?? url
}

const urlsAt = (url: string, addresses: readonly string[]): string =>
  addresses.map((address) => withAddress(url, address)).join(',')

/** Returns a member's `--listen-client-urls`. A plan refuses a local HTTP listener that would clash. */
const listenClientUrls = (
  { etcd }: Desired,
  member: Member,
  inherited: InheritedSettings | undefined,
): string => {
  const url = listenUrl(member.clientUrl)
  const urls = member.listen
    ? urlsAt(member.clientUrl, bindAddresses(member).client)
    : (inheritedUrls(inherited, 'listen-client-urls', url) ?? url)
  return etcd.localHttpListener ? `${urls},http://127.0.0.1:${etcd.clientPort}` : urls
}

/**
 * Returns the URL to bind for an advertised URL. A host name other than localhost becomes 0.0.0.0, which
 * covers IPv4 and IPv6 in Go. etcd cannot bind a name ("expected IP in URL for binding", embed/config.go
 * checkBindURLs).
 */
const listenUrl = (url: string): string => {
  const { hostname, port } = splitUrl(url)
  return isIpAddress(bareHost(hostname)) || hostname === 'localhost' ? url : `https://0.0.0.0:${port}`
}

/**
 * Splits a member's URL into host and port, and throws Error unless it is `http(s)://HOST:PORT`. `new URL`
 * would drop the default port of the scheme.
 */
const splitUrl = (url: string): { hostname: string; port: string } => {
  const match = /^https?:\/\/(\[[^\]]+\]|[^:/]+):(\d+)$/.exec(url)
  if (!match) throw new Error(`not a member URL: ${url}`)
  return { hostname: match[1] ?? '', port: match[2] ?? '' }
}

/** Checks whether `etcd-args` or an inherited flag disables a member's JSON gateway (on by default). */
export const gatewayIsOff = ({ etcd }: Pick<Desired, 'etcd'>): boolean =>
  requestedFlagValues(etcd, 'enable-grpc-gateway').some(isGoFalse)

/** Returns a member's quota in bytes once the inputs are applied; Infinity if unlimited. */
export const databaseQuota = (desired: Pick<Desired, 'etcd'> & MemberLayouts, name: string): number => {
  const { inherited, args } = desired.etcd
  const { adopted } = layoutOf(desired, { name })
  const inheritedFlags = inherited?.find(({ member }) => member === name)?.flags
  const requested = lastFlag([...(inheritedFlags ?? []), ...args], QUOTA_FLAG)
  if (requested !== undefined) return quotaFor(requested)
  if (adopted) return quotaFor(adopted.quotaBytes)
  const defaults = inheritedFlags ? [] : TUNING
  return quotaFor(lastFlag([...defaults, ...retainedFlagsOf(desired, name)], QUOTA_FLAG))
}

/** Returns the flags in the unit that a run writes; undefined if the member keeps another tool's unit. */
export const unitFlags = (desired: Desired, member: Member): readonly EtcdFlag[] | undefined =>
  layoutOf(desired, member).adopted ? undefined : memberFlags(desiredFor(desired, member), member)
